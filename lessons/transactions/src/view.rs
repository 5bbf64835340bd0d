//! The picture: the coordinator between its clients, the banks in a row below, and the money under the stage.
//!
//! Node ids run in this order: the banks, the coordinator, the clients.

mod plates;

pub use plates::{current, facts};

use super::TransactionsLesson as This;
use super::queries::{World, balances, coordinator, opening_total, pending};
use crate::protocol::{Mode, Transactions};
use engine::i18n::{Lang, say};
use engine::sim::{Micros, NodeId};
use kit::scene::{Chart, ChartBar, ChartPlot, Column, NodeKind, NodeTable, Pictogram, SceneSet, Tint, Zone};
use kit::session::{Lesson, Params, Past, Picture, Place, Sampling};
use kit::spot;

// The colours of a transaction's states, and of a wrong total.
pub const PROMISED: Tint = Tint(1);
pub const PRE_COMMITTED: Tint = Tint(2);
pub const BOOKED: Tint = Tint(3);
const COMPENSATED: Tint = Tint(5);
const LOSS: Tint = Tint(6);
pub const CANCELLED: Tint = Tint(7);

const COLUMNS: &[Column] = &[
    Column::fact("balance", ("balance", "余额")),
    Column::fact("log", ("log", "日志")),
    Column::fact("lock", ("account", "账户")),
];

enum Role {
    Bank,
    Coordinator,
    /// A client with its number, counted from 1.
    Client(u16),
}

fn role(world: &World, id: NodeId) -> Role {
    match id.0.checked_sub(coordinator(world).0) {
        None => Role::Bank,
        Some(0) => Role::Coordinator,
        Some(number) => Role::Client(number),
    }
}

impl Picture for This {
    type Memo = ();

    /// The chart reads only the present sample, so past ones can be rare. Samples are unsigned, and it casts them back.
    /// `pending` is money that unfinished transfers still owe to the accounts.
    const SAMPLING: Option<Sampling<Transactions>> = Some(Sampling {
        every: Micros::from_s(60),
        read: |world| [balances(world), pending(world), opening_total(world)].map(i32::cast_unsigned),
    });

    fn places(params: &Params) -> Vec<Place> {
        let Transactions { banks, clients, .. } = Self::protocol(params);
        let (stage_width, top_y, bottom_y) = (800.0_f64, 140.0, 460.0);
        let (server_radius, client_radius) = (46.0, 36.0);
        let bank_x = |bank: u16| stage_width / f64::from(banks) * (f64::from(bank) + 0.5);
        let (first_client_x, client_spacing) = (95.0_f64, 610.0_f64);
        let client_x = |client: u16| first_client_x + client_spacing * f64::from(client);
        let mut places: Vec<Place> = (0..banks).map(|bank| spot(bank_x(bank), bottom_y, server_radius)).collect();
        places.push(spot(stage_width / 2.0, top_y, server_radius));
        places.extend((0..clients).map(|client| spot(client_x(client), top_y, client_radius)));
        places
    }

    fn kind(world: &World, id: NodeId, lang: Lang) -> NodeKind {
        let (pictogram, en, zh) = match role(world, id) {
            Role::Bank => (Pictogram::Bank, "Bank", "银行"),
            Role::Coordinator => (Pictogram::Coordinator, "Coordinator", "协调者"),
            Role::Client(_) => (Pictogram::Laptop, "Client", "客户端"),
        };
        NodeKind::new(pictogram, lang.pick(en, zh))
    }

    fn zones(params: &Params, _: Lang) -> Vec<Zone> {
        plates::zones(&Self::protocol(params))
    }

    /// Many banks are shown as a table. In a saga three still fit as plates, since no messages pass between them.
    fn table(params: &Params) -> Option<&'static NodeTable> {
        let Transactions { banks, mode, .. } = Self::protocol(params);
        (banks > 3 || banks == 3 && mode != Mode::Saga).then_some(&const { NodeTable::ring(Pictogram::Bank, COLUMNS) })
    }

    fn sets(world: &World, lang: Lang) -> Vec<SceneSet> {
        vec![plates::money(world, lang)]
    }

    fn side(world: &World, nodes: &[NodeId], lang: Lang) -> Option<String> {
        crate::outlook::side(world, nodes, lang)
    }

    fn name(world: &World, id: NodeId) -> String {
        match role(world, id) {
            Role::Bank => format!("B{id}"),
            Role::Coordinator => "T".to_owned(),
            Role::Client(client) => format!("C{client}"),
        }
    }

    fn is_server(world: &World, id: NodeId) -> bool {
        id <= coordinator(world)
    }

    /// Clients talk only to the coordinator.
    fn is_linked(world: &World, a: NodeId, b: NodeId) -> bool {
        let (lower, higher) = (a.min(b), a.max(b));
        let are_both_servers = Self::is_server(world, higher);
        are_both_servers || lower == coordinator(world)
    }

    fn chart(_: &World, past: &Past<'_>, (): &mut (), lang: Lang) -> Option<Chart> {
        let [balances, pending, opening_total] = past.here().map(u32::cast_signed);
        let total = balances + pending;
        // Each bar has a label, an amount, and whether it is the total.
        let amounts = [
            (lang.pick("balances", "余额之和"), balances, false),
            (lang.pick("pending", "在途"), pending, false),
            (lang.pick("total", "总额"), total, true),
        ];
        let (mut bars, mut table) = (Vec::new(), Vec::new());
        for (label, amount, is_total) in amounts {
            let share = (f64::from(amount.abs()) / f64::from(opening_total)).min(1.0);
            bars.push(ChartBar { label: label.to_owned(), value: amount.to_string(), share, own: is_total });
            table.push((label, amount.to_string()));
        }
        Some(Chart {
            title: say!(lang, "Money", "资金"),
            words: say!(
                lang,
                "The total is {total}. It began at {opening_total}.",
                "总额现为 {total}，最初为 {opening_total}。"
            ),
            plot: ChartPlot::Bars(bars),
            table,
        })
    }
}
