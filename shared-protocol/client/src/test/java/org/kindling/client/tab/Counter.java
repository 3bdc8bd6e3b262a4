package org.kindling.client.tab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Cheque;
import org.kindling.protocol.ledger.Tab;

/** A payer and a till that both know a tab of 1,000 units, at a fixed time 30 days before its end. */
record Counter(ChequeBook book, Till till, Tab tab) {
    static final Wallet ANNA = wallet(1);
    static final Wallet BAR = wallet(2);
    static final Instant NOW = Instant.ofEpochSecond(1_000_000_000);
    static final Tab.Status OPEN = new Tab.Status(Tab.Stage.OPEN, 0);

    static Counter in(Path directory) throws IOException {
        Tab tab = tab(0);
        return new Counter(
                knowing(
                        ChequeBook.open(directory.resolve("book"), ANNA.address())
                                .withClock(at(0)),
                        tab),
                knowing(Till.open(directory.resolve("till"), BAR.address()).withClock(at(0)), tab),
                tab);
    }

    private static Wallet wallet(int number) {
        return Wallet.of(
                KeyPair.fromSeed(Hash.sha256(new byte[] {(byte) number}).bytes()));
    }

    static Clock at(int days) {
        return Clock.fixed(NOW.plus(Duration.ofDays(days)), ZoneOffset.UTC);
    }

    static Tab tab(int serial) {
        return new Tab(
                ANNA.publicKey(),
                BAR.address(),
                ANNA.publicKey(),
                Amount.of(1_000),
                at(30).millis(),
                Tab.NOTICE_MILLIS,
                serial);
    }

    static <S extends TabStore> S knowing(S store, Tab tab) throws IOException {
        store.journal.apply(() -> store.store(HeldTab.of(tab, OPEN)));
        return store;
    }

    static Cheque cheque(Tab tab, long total, long amount) {
        return Cheque.sign(tab.id(), Amount.of(total), Amount.of(amount), ANNA.key());
    }

    static ChequeRefused refused(ChequeRefused.Reason reason, ThrowingCallable call) {
        ChequeRefused refused = catchThrowableOfType(ChequeRefused.class, call);
        assertThat(refused).as("a refusal as %s", reason).isNotNull();
        assertThat(refused.reason()).isEqualTo(reason);
        return refused;
    }

    Cheque pay(long price) throws IOException {
        return book.pay(ANNA, BAR.address(), price);
    }

    HeldTab inTill() throws IOException {
        return till.tab(tab.id()).orElseThrow();
    }
}
