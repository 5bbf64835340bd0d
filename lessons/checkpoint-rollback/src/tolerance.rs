//! The faults that may last for ever.

use crate::protocol::{Bank, Mode, Request, Transfer};
use engine::sim::{Micros, World};
use kit::session::{Faulty, Lasting, Tolerance};

pub fn declared(world: &World<Bank>) -> Tolerance<Bank> {
    let bank = world.protocol();
    let servers = Vec::from_iter(world.ids().filter(|id| *id <= bank.keeper()));
    let clients = Vec::from_iter(world.ids().filter(|id| *id > bank.keeper()));
    let all = Vec::from_iter(world.ids());
    // A client gives up after eight timeouts. A slow database is late with each step of both clients' transfers.
    let timeout = bank.client_timeout();
    let delay_max = if bank.mode == Mode::Wal { Micros(timeout.0 / 2) } else { timeout + timeout };
    let slow = Faulty::among(&servers, servers.len()).slow(delay_max).slow_links(&all, delay_max);
    if bank.mode == Mode::Wal {
        let client = Faulty::among(&clients, 1).down().cut(&servers).excusing(
            "progress",
            ("a client that is down or cut off gets no answer", "崩溃或被隔开的客户端得不到答复"),
        );
        return Tolerance::of([slow, client]).serving(|_| true, |_| true);
    }
    // A process saves its own checkpoints alone, and recovers with the keeper's help only.
    let processes = Vec::from_iter(bank.process_ids());
    let cut_max = if bank.mode == Mode::Checkpoints { processes.len() } else { 0 };
    Tolerance::of([slow, Faulty::among(&processes, cut_max).cut(&processes)])
        .not(Lasting::Down, ("a recovery waits for every process and for the keeper", "恢复要等待每个进程和恢复协调者"))
        .not(Lasting::Cut, ("a snapshot waits for a marker on every channel", "快照要等待每条通道上的标记"))
        // Only the client's requests get a reply, and it alone pays 1.
        .serving(|request| matches!(request, Request::Pay(Transfer { amount: 1, .. })), |_| true)
}
