//! The formats that are not read, each with what to ask for instead.

use crate::text::format_of;
use engine::i18n::{Lang, say};

/// Why a file with these bytes is not read; `None` if its format is none of these.
pub fn refusal(bytes: &[u8], lang: Lang) -> Option<String> {
    let extension = format_of(bytes)?;
    let packed = match extension {
        "gz" => Some("gzip (.tar.gz, .tgz, .gz)"),
        "rar" => Some("RAR"),
        "bz2" => Some("bzip2"),
        "zst" => Some("zstd"),
        "7z" | "xz" | "tar" => Some(extension),
        _ => None,
    };
    if let Some(format) = packed {
        return Some(say!(
            lang,
            "it is packed with {format}, which is not read; unpack it, or ask for a ZIP file",
            "它是 {format} 压缩包，无法读取；请先解压，或请对方改交 ZIP 文件"
        ));
    }
    // These share one container, and its signature.
    if matches!(extension, "doc" | "xls" | "ppt" | "msi") {
        return Some(say!(
            lang,
            "it is an XLS, DOC or MSG file of Microsoft Office, or has a password, and is not read; save it as XLSX, DOCX or EML",
            "它是 Microsoft Office 的 XLS、DOC 或 MSG 文件，或设有密码，无法读取；请另存为 XLSX、DOCX 或 EML"
        ));
    }
    let format = match extension {
        "pdf" => lang.pick("a PDF", " PDF 文件"),
        "png" | "jpg" | "gif" => lang.pick("a picture", "图片"),
        _ => return None,
    };
    Some(say!(
        lang,
        "it is {format}, which is not read; ask for the text of \"Hand in\", or for the file that \"Export as a file\" makes",
        "它是{format}，无法读取；请对方提供“提交”给出的文字，或用“导出为文件”生成的文件"
    ))
}
