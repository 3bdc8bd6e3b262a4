package org.kindling.peer.club.partners;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.kindling.api.PeerRoutes;
import org.kindling.api.member.MemberAnswer;
import org.kindling.api.member.People;
import org.kindling.api.member.RoleName;
import org.kindling.api.pledge.ExitChoice;
import org.kindling.api.pledge.ForeignMemberAnswer;
import org.kindling.peer.club.partners.step.PostFailure;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.answer.ApiReply;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.api.request.Parameters;
import org.kindling.peer.shell.api.request.Readers;
import org.kindling.peer.shell.api.request.RouteTable;
import org.kindling.peer.shell.api.request.Visibility;
import org.kindling.peer.shell.api.route.MemberRoutes;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.proof.Letter;

/** The routes by which ledgers reach each other. Confined to one event loop. */
final class LetterRoutes {
    private static final String CHOICE_FORM =
            "{\"account\": KEY, \"payee\": ADDRESS, \"approvals\": [{\"key\": KEY, \"signatureHex\": HEX}]}";
    private static final Pattern BEARER = Pattern.compile("(?i:Bearer) +([0-9a-f]{64})");
    private static final int NAME_CHARACTERS_MAX = 200;

    /** Of letters that are larger than other requests, which wait in memory until they are verified. */
    private static final int LARGE_MAX = 8;

    private final PeerAccess peer;
    private final PostDriver post;
    private final PartnerRoutes partners;
    private final PartialLetters partial = new PartialLetters();
    private final BodyHandler whole = BodyHandler.create(false).setBodyLimit(Letter.BYTES_MAX);
    private int large;

    LetterRoutes(PeerAccess peer, PostDriver post, PartnerRoutes partners) {
        this.peer = peer;
        this.post = post;
        this.partners = partners;
    }

    void addTo(RouteTable table) {
        Readers members = Readers.wallets(Readers.COSTLY);
        table.serve(PeerRoutes.PARTNER_MEMBER, members, (context, any) -> foreignMember(context));
        table.serve(PeerRoutes.EXIT_CHOICE, members, (context, requester) -> choose(context, requester.visibility()));
        table.serve(
                PeerRoutes.PARTNER_LETTER,
                context -> translated(partners.named(context).compose(post::letter)));
        // The peers of other ledgers have a password instead of a session.
        table.serve(PeerRoutes.LETTERS_MEMBER, Readers.anyone(Readers.COSTLY), (context, any) -> ownMember(context));
        table.handle(
                PeerRoutes.LETTERS,
                Readers.anyone(Readers.FROM_MEMORY),
                Optional.of(table.isPublic() ? reader(table.bodyBytesMax()) : whole),
                (context, requester) -> exchange(context, requester.isOperator()));
    }

    /**
     * Reads the body of a letter from anyone. It may exceed the usual size only with the password in the header, which
     * is checked first.
     */
    private Handler<RoutingContext> reader(int usualBytesMax) {
        BodyHandler usual = BodyHandler.create(false).setBodyLimit(usualBytesMax);
        return context -> {
            String length = context.request().getHeader("Content-Length");
            boolean isLarge = length != null && length.matches("[0-9]{1,18}") && Long.parseLong(length) > usualBytesMax;
            if (!isLarge || password(context).isEmpty()) {
                usual.handle(context);
                return;
            }
            context.request().pause();
            admit(context).onComplete(admitted -> {
                if (admitted.failed()
                        || large >= LARGE_MAX
                        || context.response().closed()) {
                    context.request().resume();
                    ApiReply.failure(
                            context, admitted.failed() ? admitted.cause() : ApiError.TOO_MANY_TRANSFERS.rejection());
                } else {
                    large++;
                    context.addEndHandler(over -> large--);
                    whole.handle(context);
                }
            });
        };
    }

    private static Optional<Hash> password(RoutingContext context) {
        return Optional.ofNullable(context.request().getHeader("Authorization"))
                .map(BEARER::matcher)
                .filter(Matcher::matches)
                .map(found -> Hash.fromHex(found.group(1)));
    }

    private Future<Pledge> admit(RoutingContext context) {
        return password(context)
                .map(password -> translated(post.admit(password)))
                .orElseGet(() -> Future.failedFuture(ApiError.UNKNOWN_PARTNERSHIP.rejection()));
    }

    /** It may take longer than other requests. */
    private void exchange(RoutingContext context, boolean isOperator) {
        Optional<Hash> after = Parameters.hashes(context, "after", 1).stream().findFirst();
        whole(context, isOperator)
                .compose(letter -> letter.isEmpty()
                        ? Future.succeededFuture(new byte[0])
                        : translated(post.exchange(letter.get(), after, isOperator)))
                .onSuccess(answer -> ApiReply.end(context, 200, PeerRoutes.LETTERS.mediaType(), answer))
                .onFailure(error -> ApiReply.failure(context, error));
    }

    /** Empty while parts of the letter are missing. */
    private Future<Optional<byte[]>> whole(RoutingContext context, boolean isOperator) {
        byte[] body =
                context.body().isEmpty() ? new byte[0] : context.body().buffer().getBytes();
        List<Hash> upload = Parameters.hashes(context, "upload", 1).stream().toList();
        long size = Parameters.bytes(context, "size");
        long offset = Parameters.bytes(context, "offset");
        if (upload.isEmpty()) {
            return Future.succeededFuture(Optional.of(body));
        }
        Future<Hash> sender =
                isOperator ? Future.succeededFuture(Hash.ZERO) : admit(context).map(Pledge::id);
        return sender.map(known -> {
            Optional<Bytes> letter = partial.add(
                    new PartialLetters.Id(known, upload.get(0), size), offset, Bytes.wrap(body), nowMillis());
            if (letter.isEmpty()) {
                context.vertx().setTimer(PartialLetters.SILENCE_MILLIS_MAX, due -> partial.expire(nowMillis()));
            }
            return letter.map(Bytes::toArray);
        });
    }

    private static long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private Future<ExitChoice> choose(RoutingContext context, Visibility visibility) {
        ExitChoice choice = Parameters.body(context, PeerRoutes.EXIT_CHOICE, CHOICE_FORM);
        visibility.require(Address.of(choice.account()));
        return translated(post.choose(choice));
    }

    /** A member of the other ledger, for a member of this one. */
    private Future<ForeignMemberAnswer> foreignMember(RoutingContext context) {
        String called = called(context);
        return translated(partners.named(context).compose(partner -> post.askMember(partner, called)));
    }

    /** A member of this ledger, for a peer of the other one. */
    private Future<ForeignMemberAnswer> ownMember(RoutingContext context) {
        String called = called(context);
        return translated(admit(context)
                .compose(pledge -> peer.ask(
                        view -> StateView.of(view::account).partner(pledge).status()))
                .compose(status -> status.hasEnded()
                        ? Future.failedFuture(ApiError.UNKNOWN_PARTNERSHIP.rejection())
                        : new MemberRoutes(peer).members())
                .map(all -> only(new People(peer.spec().name(), all.members()), called))
                .compose(member -> post.proveMember(member.key(), People.name(member))));
    }

    private static MemberAnswer only(People people, String called) {
        List<MemberAnswer> found = people.called(called).stream()
                .filter(member -> member.role() != RoleName.NONE && !people.isMachine(member))
                .toList();
        if (found.size() > 1) {
            throw ApiError.AMBIGUOUS_MEMBER.rejection("several members have this name; use the member's address");
        }
        return found.stream()
                .findFirst()
                .orElseThrow(() -> ApiError.UNKNOWN_MEMBER.rejection("no member has this name"));
    }

    private static String called(RoutingContext context) {
        String called = context.queryParams().get("called");
        if (called == null || called.isBlank() || called.length() > NAME_CHARACTERS_MAX) {
            throw Parameters.bad("called", "called is required: the name of a member");
        }
        return called;
    }

    private static <T> Future<T> translated(Future<T> result) {
        return result.recover(failure -> Future.failedFuture(
                failure instanceof PostFailure post
                        ? error(post.reason()).rejection(String.valueOf(post.getMessage()))
                        : failure instanceof MalformedException
                                ? Parameters.badBody("the body is no letter; send one that a peer has written")
                                : failure));
    }

    private static ApiError error(PostFailure.Reason reason) {
        return switch (reason) {
            case BUSY -> ApiError.BUSY;
            case NO_FINAL_STATE -> ApiError.NO_FINAL_STATE;
            case UNKNOWN_PARTNERSHIP -> ApiError.UNKNOWN_PARTNERSHIP;
            case PARTNER_UNREACHABLE -> ApiError.PARTNER_UNREACHABLE;
            case UNKNOWN_MEMBER -> ApiError.UNKNOWN_MEMBER;
            case AMBIGUOUS_MEMBER -> ApiError.AMBIGUOUS_MEMBER;
            case CHOICE_REFUSED -> ApiError.CHOICE_REFUSED;
        };
    }
}
