//! A class with known work, written in each format with its quirks.

use data_encoding::BASE64_MIME;
use oorandom::Rand32;
use std::io::{Cursor, Write};
use zip::write::SimpleFileOptions;

pub const LINKS: [&str; 4] = [
    "2.pxioiGMpSkwr4eBiYGBaA4QSDNyMvg_uaDEwMjBcZWzorAITAA",
    "2.hhhHJGMpSkwr4eBiYGBaA4QSDDyMIQ_uaDEwMjBcZ2zorAITAA",
    "2.N0fwwQEzAMz_BHJhZnQICgAAAqwCrAIYAIHC_dbw6eHc8wEBBgAEAwIAAQICAwEEsQ2f95sJsQ2f95sJ",
    "1.YHd3k2MpSkwr4eBiYGBaA4QSDIyMvgfOqzAwMjAcZTrQu50RQgIA",
];
pub const NAMES: [&str; 6] = ["Ada Example", "Zoë Müller", "张伟", "张伟明", "Li Nan", "Lin An"];

/// A way to write a class: the name of its file, and the bytes.
pub type Format = (&'static str, fn(&mut Class) -> Vec<u8>);

pub const FORMATS: [Format; 8] = [
    ("class.csv", Class::csv),
    ("class.json", Class::json),
    ("class.html", Class::html),
    ("class.ods", Class::ods),
    ("class.xlsx", Class::xlsx),
    ("class.mbox", Class::mailbox),
    ("texts.zip", Class::texts),
    ("documents.zip", Class::documents),
];

pub struct Class {
    /// Who hands in which link. One student may hand in several.
    pub work: Vec<(&'static str, &'static str)>,
    pub random: Rand32,
}

pub fn zipped(files: &[(impl AsRef<str>, impl AsRef<[u8]>)]) -> Vec<u8> {
    let mut zip = zip::ZipWriter::new(Cursor::new(Vec::new()));
    let options = SimpleFileOptions::default().compression_method(zip::CompressionMethod::Stored);
    for (name, bytes) in files {
        zip.start_file(name.as_ref(), options).unwrap();
        zip.write_all(bytes.as_ref()).unwrap();
    }
    zip.finish().unwrap().into_inner()
}

pub fn workbook(rows: &str, strings: &str) -> Vec<u8> {
    let relation = |kind: &str, target: &str| {
        format!(
            "<Relationships><Relationship Id='r1' Type='http://schemas.openxmlformats.org/officeDocument/2006/relationships/{kind}' Target='{target}'/></Relationships>"
        )
    };
    zipped(&[
        ("_rels/.rels", relation("officeDocument", "xl/workbook.xml")),
        ("xl/workbook.xml", "<workbook><sheets><sheet name='S' r:id='r1'/></sheets></workbook>".to_owned()),
        ("xl/_rels/workbook.xml.rels", relation("worksheet", "worksheets/s.xml")),
        (
            "xl/worksheets/s.xml",
            format!("<worksheet><dimension ref='A1:C9'/><sheetData>{rows}</sheetData></worksheet>"),
        ),
        ("xl/sharedStrings.xml", strings.to_owned()),
    ])
}

impl Class {
    pub fn new(seed: u64) -> Self {
        let mut class = Self { work: Vec::new(), random: Rand32::new(seed) };
        class.work = LINKS.map(|link| (class.pick(&NAMES), link)).to_vec();
        class
    }

    pub fn pick<T: Copy>(&mut self, all: &[T]) -> T {
        all[self.random.rand_range(0..all.len() as u32) as usize]
    }

    /// Writes each hand-in with a random one of `templates`. `{split}` is its address with `gap` inserted in the
    /// middle.
    fn render_work(&mut self, templates: &[&str], gap: &str) -> Vec<String> {
        let work = self.work.clone().into_iter();
        work.map(|(name, link)| {
            let url = format!("https://example.org/#/lesson/raft?run={link}");
            let number = NAMES.iter().position(|it| *it == name).unwrap() + 101;
            let name = name.replace('ü', self.pick(&["ü", "u\u{308}"]));
            let fields = [
                ("{name}", name),
                ("{number}", number.to_string()),
                ("{split}", [&url[..60], gap, &url[60..]].concat()),
                ("{base64}", BASE64_MIME.encode(url.as_bytes()).replace('\r', "")),
                ("{url}", url),
            ];
            let template = self.pick(templates).to_owned();
            fields.iter().fold(template, |text, (field, value)| text.replace(field, value))
        })
        .collect()
    }

    /// Encodes a text with a random kind of line ending, and perhaps a byte order mark.
    fn saved(&mut self, text: &str) -> Vec<u8> {
        (self.pick(&["", "\u{feff}"]).to_owned() + &text.replace('\n', self.pick(&["\n", "\r\n"]))).into()
    }

    fn csv(&mut self) -> Vec<u8> {
        let rows = self.render_work(
            &["{name},raft/two-terms,{url}\n", "\"{name}\",,\"{url}\"\n\n", "{name},raft/two-terms,{split}\n"],
            "\n",
        );
        let text = self.pick(&["", "name,task,link\n", "Sheet 1\n姓名,任务,链接\n"]).to_owned() + &rows.concat();
        let separator = self.pick(&[",", ";", "\t"]);
        self.saved(&text.replace(',', separator))
    }

    fn json(&mut self) -> Vec<u8> {
        let row = r#"{"name": "{name}", "answer": "{url}"}"#;
        let rows = self.render_work(&[row, row, row, r#"{"name": "{name}", "late": ["{url}"]}"#], "");
        self.saved(&format!("[{}]", rows.join(",\n")))
    }

    fn html(&mut self) -> Vec<u8> {
        let templates = [
            "<tr><td>{name}<td>{split}",
            "<tr><td>{name}</td><td colspan=2><a href='{url}'>mine</a></td></tr>",
            "<tr><td>{name}</td><td><input value='{url}'></td></tr>",
        ];
        let rows = self.render_work(&templates, "<wbr>").concat();
        self.saved(&format!("<table><tr><th>name<th>answer{rows}</table>"))
    }

    fn ods(&mut self) -> Vec<u8> {
        let templates = [
            "<ROW><CELL><NOTE><text:p>late</text:p></NOTE>{name}</CELL><CELL>{url}</CELL></ROW>",
            "<ROW><CELL>{name}</CELL><CELL table:formula='of:=HYPERLINK(&quot;{url}&quot;)'>run</CELL></ROW>",
            "<ROW><CELL>{name}</CELL><CELL><NOTE>{url}</NOTE>see the note</CELL></ROW>",
        ];
        let rows = self.render_work(&templates, "").concat();
        let text = format!("<office:spreadsheet><ROW><CELL>name</CELL><CELL>answer</CELL></ROW>{rows}");
        let text = text.replace("ROW", "table:table-row").replace("CELL", "table:table-cell");
        zipped(&[("content.xml", text.replace("NOTE", "office:annotation"))])
    }

    fn xlsx(&mut self) -> Vec<u8> {
        let templates = [
            "<row><c t='str'><v>{name}</v></c><c t='inlineStr'><is><r><t>{split}</t></r></is></c></row>",
            "<row><c t='str'><v>{name}</v></c><c t='str'><f>HYPERLINK(\"{url}\")</f><v>run</v></c></row>",
        ];
        let head = "<row r='1'><c r='A1' t='s'><v>0</v></c><c r='B1' t='s'><v>1</v></c></row>";
        let rows = self.render_work(&templates, "</t></r><r><t>").concat();
        workbook(&format!("{head}{rows}"), "<sst uniqueCount='2'><si><t>name</t></si><si><t>answer</t></si></sst>")
    }

    fn mailbox(&mut self) -> Vec<u8> {
        let dated = "From - Thu Oct 01 09:00:00 2026\n";
        let starts =
            [dated, "From \n", "From\n", "From nobody\n\n", &format!("{dated}>{dated}"), &format!(">{dated}"), ""];
        let bodies = [
            "\n{url}\n",
            "\nFrom my run: {url}\n\n",
            "\nFrom 10:30 on I tried this.\nLink: {split}\n\n",
            "Subject: {url}\n\nSee above.\n\n",
            "Content-Transfer-Encoding: base64\n\n{base64}\n",
            "Content-Type: multipart/alternative; boundary=b\n\n--b\n\n{url}\n--b\nContent-Type: text/html\n\n<p>{url}</p>\n--b--\n\n",
        ];
        let heads = self.render_work(&["From: {name} <s{number}@example.org>\nMIME-Version: 1.0\n"], "");
        let mut text = String::new();
        for (head, body) in heads.iter().zip(self.render_work(&bodies, "\n")) {
            // The last two separators, a quoted line and none at all, cannot begin a mailbox.
            let count = if text.is_empty() { 5 } else { starts.len() };
            text.extend([self.pick(&starts[..count]), head, &body]);
        }
        if self.random.rand_range(0..10) == 0 {
            return text.replace('\n', "\r").into();
        }
        self.saved(&text)
    }

    /// A ZIP file of Moodle's, or one with a folder for each name.
    fn download(&mut self, files: Vec<Vec<u8>>) -> Vec<u8> {
        let folder = self.pick(&["{name}_{number}_assignsubmission_file", "{name}"]);
        let paths = self.render_work(&[folder], "").into_iter().zip(1..);
        let mut all: Vec<_> = paths.map(|(it, number)| format!("{it}/work{number}")).zip(files).collect();
        all.push((".DS_Store".to_owned(), vec![0]));
        zipped(&all)
    }

    fn texts(&mut self) -> Vec<u8> {
        let templates = [
            "{name},raft/two-terms,{url}",
            "From: {name}\nLink: {url}\n\nThanks",
            "See\n{split}",
            "[run]({url})",
            "%PDF /URI ({url})",
        ];
        let texts = self.render_work(&templates, "\n");
        let files = texts.iter().map(|text| self.saved(text)).collect();
        self.download(files)
    }

    fn documents(&mut self) -> Vec<u8> {
        let texts = self.render_work(&["<w:p><w:t>{split}</w:t></w:p>"], "</w:t><w:t>");
        let document = |text: &String| {
            let part = self.pick(&["document2", "footnotes", "endnotes", "comments"]);
            zipped(&[("word/document.xml", "<w:p>Report</w:p>"), (&format!("word/{part}.xml"), text)])
        };
        let files = texts.iter().map(document).collect();
        self.download(files)
    }
}
