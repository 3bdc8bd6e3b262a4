package org.kindling.peer.shell.api.file;

import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import org.kindling.api.ApiRoute;
import org.kindling.api.file.RentAnswer;
import org.kindling.api.file.RentRequest;
import org.kindling.http.Problem;
import org.kindling.peer.boundary.file.FileReply;
import org.kindling.peer.boundary.file.FileRequest;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.request.Parameters;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.file.FileStep;
import org.kindling.protocol.ledger.Cheque;
import org.kindling.protocol.ledger.Tab;

/** Passes cheques on to the holders of files. */
public final class RentRoutes {

    private static final String FORM = "{\"holder\": NODE, \"termsHex\": TAB, \"cheque\": \"kindling-cheque:…\"}";

    private RentRoutes() {}

    public static Future<RentAnswer> pay(
            PeerAccess peer, RoutingContext context, ApiRoute<RentRequest, RentAnswer> route) {
        RentRequest request = Parameters.body(context, route, FORM);
        try {
            FileStep.Rent rent = new FileStep.Rent(
                    Tab.decode(Bytes.fromHex(request.termsHex()).toArray()), Cheque.parse(request.cheque()));
            return peer.files(new FileRequest.Pay(request.holder(), rent))
                    .map(reply -> new RentAnswer(reply instanceof FileReply.Begun));
        } catch (MalformedException | IllegalArgumentException e) {
            throw Parameters.badBody(Problem.printable(String.valueOf(e.getMessage())) + "; send " + FORM);
        }
    }
}
