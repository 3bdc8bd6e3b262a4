package org.kindling.peer.club;

import io.vertx.ext.web.handler.BodyHandler;
import java.util.Optional;
import org.kindling.api.PeerRoutes;
import org.kindling.peer.shell.PeerService;
import org.kindling.peer.shell.ServiceHost;
import org.kindling.peer.shell.api.file.RentRoutes;
import org.kindling.peer.shell.api.pledge.LetterRoutes;
import org.kindling.peer.shell.api.pledge.PledgeRoutes;
import org.kindling.peer.shell.api.request.Readers;
import org.kindling.peer.shell.api.request.RouteTable;
import org.kindling.protocol.proof.Letter;

/** The routes of tabs and partners. */
public final class PledgeService implements PeerService {
    @Override
    public Running start(ServiceHost host, Core core) {
        return new Running() {
            @Override
            public void routes(RouteTable table) {
                PledgeRoutes pledges = new PledgeRoutes(host.peer());
                LetterRoutes letters = new LetterRoutes(host.peer());
                Readers disk = Readers.wallets(Readers.FROM_DISK);
                Readers costly = Readers.wallets(Readers.COSTLY);
                table.serve(PeerRoutes.TABS, disk, (context, who) -> pledges.tabs(context, who.visibility()));
                table.serve(PeerRoutes.TAB, disk, (context, who) -> pledges.tab(context, who.visibility()));
                table.serve(PeerRoutes.PARTNERS, disk, (context, who) -> pledges.partners());
                table.serve(PeerRoutes.PARTNER, disk, (context, who) -> pledges.partner(context));
                table.serve(
                        PeerRoutes.PARTNER_PAYMENTS,
                        disk,
                        (context, who) -> pledges.payments(context, who.visibility()));
                table.serve(PeerRoutes.PARTNER_MEMBER, costly, (context, who) -> letters.foreignMember(context));
                table.serve(
                        PeerRoutes.EXIT_CHOICE, costly, (context, who) -> letters.choose(context, who.visibility()));
                table.serve(
                        PeerRoutes.LETTERS_MEMBER,
                        Readers.anyone(Readers.COSTLY),
                        (context, who) -> letters.ownMember(context));
                table.serve(PeerRoutes.PARTNER_LETTER, letters::letter);
                table.serve(PeerRoutes.RENT, context -> RentRoutes.pay(host.peer(), context, PeerRoutes.RENT));
                table.handle(
                        PeerRoutes.LETTERS,
                        Readers.anyone(Readers.FROM_MEMORY),
                        Optional.of(
                                table.isPublic()
                                        ? letters.reader(table.bodyBytesMax())
                                        : BodyHandler.create(false).setBodyLimit(Letter.BYTES_MAX)),
                        (context, who) -> letters.exchange(context, who.isOperator()));
            }
        };
    }
}
