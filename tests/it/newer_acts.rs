//! A request to a chosen server is an act that earlier releases would misread. Its link therefore carries parameters
//! that they refuse.

use crate::common::cli::{program, run_with_stdin};
use netsplit::lessons;
use netsplit::session::Params;
use netsplit::sim::digest_hex;

#[test]
fn only_a_request_to_a_chosen_server_gives_a_link_that_earlier_releases_refuse() {
    let raft = lessons::find("raft").unwrap();
    for (act, is_refused) in
        [("request C1 put x 1", false), ("request C1 put x 1 at S2", true), ("every 1s: request C1 get x at S1", true)]
    {
        let script = format!("1s {act}\n2s end");
        let output = run_with_stdin(program().args(["run", "raft", "--script", "-", "--json"]), script.as_bytes());
        let report: serde_json::Value = serde_json::from_slice(&output.stdout).unwrap();
        let link = report["link"].as_str().unwrap().rsplit('=').next().unwrap();
        // Earlier releases check the parameters just as the link has them.
        let (_, params): (String, Params) = postcard::from_bytes(&kit::session::unseal_link(link).unwrap()).unwrap();
        assert_eq!(params.checked(raft.params).is_err(), is_refused, "{act}");
        let run = (raft.open_link)(link).unwrap();
        assert_eq!(report["digest"], digest_hex(run.digest()));
        assert_eq!(run.link().unwrap(), link);
    }
}
