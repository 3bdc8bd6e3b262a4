package org.kindling.peer.shell.pledge;

import io.vertx.core.Future;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import org.kindling.api.pledge.ExitChoice;
import org.kindling.api.pledge.ForeignMemberAnswer;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Pledge;

/** What does the work of a {@link PostOffice}, in the module above this one. Not a promised interface. */
@SuppressWarnings({"deprecation", "OptionalUsedAsFieldOrParameterType"})
public interface PostCarrier {

    static Optional<PostProvider> provider() {
        return ServiceLoader.load(PostProvider.class, PostProvider.class.getClassLoader())
                .findFirst();
    }

    static Optional<PostOffice> officeOf(OwnLedger peer) {
        return provider().flatMap(found -> found.of(peer)).map(PostOffice::new);
    }

    void start();

    void stop();

    void wake();

    Future<Map<Pledge, PostOffice.Contact>> contacts();

    Future<Pledge> admit(Hash password);

    Future<byte[]> exchange(byte[] encoded, Optional<Hash> after, boolean isOperator);

    Future<byte[]> letter(PledgeRegister.Partner partner);

    Future<ExitChoice> choose(ExitChoice choice);

    Future<ForeignMemberAnswer> askMember(PledgeRegister.Partner partner, String called);

    Future<ForeignMemberAnswer> proveMember(PublicKey key, String name);
}
