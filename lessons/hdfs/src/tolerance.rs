//! The faults that may last for ever, while the cluster still heals and serves its healthy clients.

use crate::cluster::Cluster;
use crate::protocol::{Hdfs, Reply, Request};
use engine::sim::Micros;
use kit::session::{EACH_REQUEST, Faulty, Tolerance};

/// There is no standby, so the name node must stay healthy.
pub fn declared(world: &Cluster, pace: Micros) -> Tolerance<Hdfs> {
    let hdfs = world.protocol();
    let (all, data_nodes) = (Vec::from_iter(world.ids()), Vec::from_iter(hdfs.data_nodes()));
    let clients = Vec::from_iter(world.ids().filter(|id| *id > hdfs.name_node()));
    let client = Faulty::among(&clients, clients.len() - 1).down().cut(&all).slow(pace).slow_links(&all, pace);
    let down = Faulty::among(&data_nodes, usize::from(hdfs.replication - 1).max(1)).down();
    let mut slow = Faulty::among(&data_nodes, 1).slow(pace).slow_links(&all, pace);
    let mut cut = Faulty::among(&data_nodes, 1)
        .cut(&all)
        .excusing(
            "healed",
            ("a node that is cut off may have a file's only replica", "失联的节点可能存有文件的唯一副本"),
        )
        .excusing("no-excess", ("a node that is cut off gets no order to delete", "失联的节点收不到删除命令"));
    if hdfs.replication == 1 {
        let reason = ("a pipeline of one node fails with that node", "只有一个节点的流水线会随该节点一起失败");
        (slow, cut) = (slow.excusing(EACH_REQUEST, reason), cut.excusing(EACH_REQUEST, reason));
    }
    // No read is judged, since a client may have reduced its file to one replica. A busy client, a full cluster and
    // safe mode refuse rightly.
    Tolerance::<Hdfs>::of([down, client])
        .or([slow])
        .or([cut])
        .serving(|request| !matches!(request, Request::Get(_)), |reply| *reply != Reply::Failed)
}
