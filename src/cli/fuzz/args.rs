//! The arguments of `netsplit fuzz`. The doc comments are the English `--help`; the Chinese is in `help.rs`.

use crate::cli::args::Choices;
use crate::cli::value::{Seeds, parse_disk_fault, parse_seeds, within};
use crate::session::Search;
use crate::sim::DiskFault;

#[derive(clap::Args, Debug)]
pub(in crate::cli) struct FuzzArgs {
    /// The lesson, or `all`.
    pub lesson: String,
    #[command(flatten)]
    pub choices: Choices,
    /// The range of seeds, including A but not B. Optional with a variant: the search then begins at 0,
    /// and makes as many runs as the lesson allows for this variant.
    #[arg(long, value_name = "A..B", allow_hyphen_values = true, value_parser = parse_seeds,
          required_unless_present = "variant")]
    pub seeds: Option<Seeds>,
    /// Add disk faults: lies, loses and tears, or only the listed kinds, as in `--disk-faults=tears`. Lost writes can
    /// break a correct protocol.
    #[arg(long, value_name = "KINDS", num_args = 0..=1, require_equals = true, value_delimiter = ',',
          default_missing_value = "lies,loses,tears", value_parser = parse_disk_fault)]
    pub disk_faults: Vec<DiskFault>,
    /// Hold or copy single messages, and deliver them just after a restart, a wipe or a change of leader. Clients crash
    /// too, and each seed draws the parameters that you have not set. Only safety is checked.
    #[arg(long, conflicts_with = "disk_faults")]
    pub late_messages: bool,
    /// Keep some faults for ever: those that the lesson claims to survive. Each request of a healthy client must still
    /// be served, and whatever the lesson says will eventually happen must happen.
    #[arg(long, conflicts_with_all = ["disk_faults", "late_messages"])]
    pub lasting_faults: bool,
    /// After each seed's usual run, go back to states that it passed, and add faults at the moment of an event, such as a
    /// vote. This finds violations that need several rare events.
    /// With `--minimise`, it also searches for a shorter run.
    #[arg(long, conflicts_with_all = ["lasting_faults", "late_messages"])]
    pub guided: bool,
    /// Shrink the failing run, and print it as a script: fewer acts, fewer nodes, an earlier
    /// violation.
    #[arg(long, alias = "minimize")]
    pub minimise: bool,
    /// Continue after a violation, and print every seed that violates a property.
    #[arg(long)]
    pub keep_going: bool,
    /// Stop after about this many seconds, and print the results so far.
    #[arg(long, value_name = "S", value_parser = within::<u64>(0..=u64::MAX))]
    pub max_seconds: Option<u64>,
    /// Print JSON.
    #[arg(long)]
    pub json: bool,
}

impl FuzzArgs {
    pub(super) fn search(&self) -> Search {
        if self.late_messages {
            Search::Late
        } else if self.lasting_faults {
            Search::Lasting
        } else if self.guided {
            Search::Guided(self.disk_faults.clone())
        } else {
            Search::Usual(self.disk_faults.clone())
        }
    }
}
