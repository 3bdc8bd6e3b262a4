package org.kindling.peer.lab.search;

/** What must hold in every history of a small club (docs/invariants.md). */
public enum ClubProperty {
    /** The invariants of every simulated run. */
    INVARIANTS,
    /** Contradicting blocks become final only where the documentation names that risk. */
    ONE_HISTORY,
    /** One wrong clock makes no future block final. */
    CLOCK,
    /** Both sides report a conflict, and no peer reports one that does not exist. */
    CONFLICT_REPORTED,
    /** An advised step is needed, and a machine may stop when a command says so. */
    ADVICE,
    /** Peers link and agree, and what they accepted becomes final, with no input but the advised remedies. */
    CONVERGENCE,
    /** Proof files, links and saved wallets accept what is final. */
    GENUINE_PROOFS,
    /** They accept nothing else. */
    FORGED_PROOFS,
    /** Exactly the present keys of present members may read. */
    READING,
    /** A fork has the balances, debts, books, members, removals, names and keys of the old network. */
    FORK,
    /** No request or period is paid twice, due ones are collected, no limit is exceeded, and each balance is right. */
    BOOKS,
    /** A timely objection outlasts sleeping validators, and a recovery without one ends in a network that runs. */
    OBJECTION,

    /** Files have the state that their records give them, are copied and counted truly, and are erased on time. */
    FILES,
    /** Cheques are paid, a payment to another ledger arrives once or comes back, and each pledge can be emptied. */
    PLEDGES,
    /** A repeated wish charges and books nothing twice, a write-off is no gift, and a handover completes. */
    PLANS,
    /** A day's audits are paid at most once and within the budget, and a holder that keeps its disk gets that. */
    RENT,
    /** After a change of keys, a removal or a handover, the old key signs and decides nothing. */
    FORMER_KEYS,
    /** A stop that a peer has acknowledged before a period began counts, also across an outage. */
    STOPS,
    /** Where the treasury needs several signatures, one key neither raises credit nor takes the treasury. */
    TWO_SIGNATURES,
    /** The treasury can reverse, close, keep accounts, book bank transfers and be recovered, and takes nothing else. */
    TREASURY,
    /** A snapshot survives a restart, and the history follows. */
    SNAPSHOT
}
