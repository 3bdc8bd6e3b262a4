package org.kindling.peer.club.tabs;

import java.time.Instant;
import java.util.Optional;
import org.kindling.api.pledge.TabAnswer;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredTabs;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Tab;

/** Tabs in the words of the API. */
public final class TabAnswers {
    private TabAnswers() {}

    public static TabAnswer tab(StateView state, String prefix, PledgeRegister.OpenedTab opened) {
        Tab tab = opened.tab();
        Tab.Status status = state.tab(opened.pledge());
        Optional<Instant> noticeEnds = Optional.of(StoredTabs.dueMillis(state, opened.pledge()))
                .filter(millis -> millis > 0)
                .map(Instant::ofEpochMilli);
        TabAnswer.State running = state.clockMillis() < tab.untilMillis() ? TabAnswer.State.OPEN : TabAnswer.State.OVER;
        return new TabAnswer(
                opened.pledge().id(),
                status.stage() == Tab.Stage.CLOSED
                        ? TabAnswer.State.CLOSED
                        : noticeEnds.isPresent() ? TabAnswer.State.NOTICE : running,
                Address.of(tab.payer()).text(prefix),
                tab.payee().text(prefix),
                opened.pledge().address().text(prefix),
                tab.amount().units(),
                status.paid(),
                Instant.ofEpochMilli(tab.untilMillis()),
                noticeEnds,
                Instant.ofEpochMilli(opened.timeMillis()),
                opened.transaction(),
                Bytes.wrap(tab.encoded()).hex());
    }
}
