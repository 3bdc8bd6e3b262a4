package org.kindling.localnet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.api.books.RequestAnswer;
import org.kindling.client.Books;
import org.kindling.client.KindlingClient;
import org.kindling.client.Receipt;
import org.kindling.client.WaitTarget;
import org.kindling.client.http.ProblemException;
import org.kindling.client.wallet.Wallet;
import org.kindling.localnet.process.Await;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Schedule;
import org.kindling.protocol.ledger.Setting;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberRole;

/** A program keeps books through the Java client, and a real peer collects the dues. */
@Tag("processes")
final class BooksClientIT {
    private static final Purpose DUES = new Purpose(Purpose.Kind.DUES, "Rowing", "Dues");

    private KindlingClient client;
    private Books books;
    private Wallet treasury;

    @Test
    void duesAreCollectedAsFarAsCreditGoesAndArrearsAfterARestart(@TempDir Path directory) throws Exception {
        try (LocalNetwork network =
                LocalNetwork.builder(directory).peers(1).membersOnly(true).start()) {
            client = network.peer(0).client();
            books = client.books();
            treasury = network.wallet(0);
            Wallet anna = member(network);
            Wallet ben = member(network);
            confirm(books.configure(treasury, Payload.Configure.treasury(treasury.publicKey())));
            confirm(books.configure(treasury, Payload.Configure.of(Setting.CREDIT_LIMIT, 25)));

            LocalDate first = LocalDate.now(ZoneOffset.UTC).minusMonths(2).minusDays(10);
            confirm(books.ask(
                    treasury,
                    List.of(new Payload.Ask.Share(anna.publicKey(), Amount.of(10))),
                    DUES,
                    Schedule.every(1, first, first.plusYears(1), ZoneOffset.UTC)));
            RequestAnswer asked =
                    books.requests(Optional.of(client.address(anna)), true).get(0);
            assertThat(asked.state()).isEqualTo(RequestAnswer.State.OVERDUE);
            assertThat(asked.arrears()).isEqualTo(30);
            assertThatThrownBy(() -> books.answer(ben, asked.id(), Payload.Answer.Action.ACCEPT))
                    .isInstanceOfSatisfying(
                            ProblemException.class,
                            refusal -> assertThat(refusal.code()).isEqualTo("not-a-party"));

            confirm(books.answer(anna, asked.id(), Payload.Answer.Action.ACCEPT));
            assertThat(await(asked.id(), order -> order.paid() > 0).arrears()).isEqualTo(10);
            assertThat(net(anna)).isEqualTo(-20);
            assertThat(books.totals().treasury().orElseThrow().owedByMembers()).isEqualTo(20);

            client.awaitFinal(
                    books.answer(anna, asked.id(), Payload.Answer.Action.STOP).id());
            network.peer(0).kill();
            network.peer(0).restart();
            confirm(books.book(treasury, client.address(anna), 50, Purpose.of(Purpose.Kind.DEPOSIT, "Cash")));
            assertThat(books.request(asked.id()).needsConsent()).contains(true);
            assertThat(net(anna)).isEqualTo(30);
            confirm(books.answer(anna, asked.id(), Payload.Answer.Action.ACCEPT));
            assertThat(await(asked.id(), order -> order.paid() > 2).isAlive()).isFalse();
            assertThat(net(anna)).isEqualTo(20);
            assertThat(books.totals().treasury().orElseThrow().owedByMembers()).isZero();

            twoPaymentsWaitForTheSecondSigner(anna, ben);
        }
    }

    private void twoPaymentsWaitForTheSecondSigner(Wallet anna, Wallet ben) throws IOException {
        Signers both = new Signers(
                2, List.of(anna.publicKey(), ben.publicKey()).stream().sorted().toList());
        confirm(client.send(treasury, new PayloadV2.SetKeys(new AccountKeys(both, 0))));
        Request seven = expense(ben, 7);
        Request nine = expense(ben, 9);
        confirm(cosign(anna, seven));
        confirm(cosign(anna, nine));
        assertThat(books.requests(Optional.of(client.address(ben)), true))
                .extracting(RequestAnswer::amount, RequestAnswer::cosigned)
                .containsExactly(
                        tuple(9L, Optional.of(List.of(anna.publicKey()))),
                        tuple(7L, Optional.of(List.of(anna.publicKey()))));

        confirm(cosign(ben, nine));

        await(nine.id(), request -> request.state() == RequestAnswer.State.PAID);
        assertThat(net(ben)).isEqualTo(9);
        assertThat(books.request(seven.id()).waits()).isTrue();
    }

    private Request expense(Wallet payee, long units) {
        return new Request(
                treasury.publicKey(),
                payee.address(),
                Amount.of(units),
                Purpose.of(Purpose.Kind.EXPENSE, "Oars"),
                Schedule.ONCE,
                Books.newSerial());
    }

    private Receipt cosign(Wallet signer, Request request) throws IOException {
        return client.send(
                signer, new Payload.Cosign(request.payer(), new Payload.Answer(request, Payload.Answer.Action.ACCEPT)));
    }

    private Wallet member(LocalNetwork network) throws IOException {
        Wallet wallet = Wallet.generate();
        MemberChange.Content content =
                new MemberChange.Content(client.network().id(), wallet.publicKey(), Optional.of(MemberRole.MEMBER), 0);
        confirm(client.send(
                network.wallet(0),
                new Payload.ChangeMember(new MemberChange(content, List.of(content.sign(treasury.key()))))));
        return wallet;
    }

    private RequestAnswer await(Hash id, Predicate<RequestAnswer> condition) throws IOException {
        Await.until("a collection", Duration.ofMinutes(1), () -> {
            try {
                return condition.test(books.request(id));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        return books.request(id);
    }

    private long net(Wallet wallet) throws IOException {
        return client.peer().account(client.address(wallet)).net();
    }

    private void confirm(Receipt receipt) throws IOException {
        client.await(receipt.id(), new WaitTarget.Available(1), Duration.ofMinutes(2));
    }
}
