package org.kindling.client.internal;

import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.stream.IntStream;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.client.http.ProblemException;
import org.kindling.client.http.RouteClient;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;

/** One request of a letter that is too large for a proxy. Only the last one has the answer. */
public record LetterPart(ApiRoute.Target<byte[], byte[]> target, Bytes body) {
    /** Of each part but the last: the largest body that nginx passes by default. */
    public static final int BYTES = 1 << 20;

    /** Empty for a letter that needs no parts. */
    public static List<LetterPart> of(ApiRoute.Target<byte[], byte[]> target, byte[] letter) {
        if (letter.length <= BYTES) {
            return List.of();
        }
        // Not the hash of the letter, because several peers can send the same one at once.
        byte[] id = new byte[Hash.SIZE];
        new SecureRandom().nextBytes(id);
        ApiRoute.Target<byte[], byte[]> upload =
                target.with("upload", Hash.of(id).hex()).with("size", letter.length);
        return IntStream.iterate(0, at -> at < letter.length, at -> at + BYTES)
                .mapToObj(at -> new LetterPart(
                        upload.with("offset", at), Bytes.wrap(letter).slice(at, Math.min(letter.length, at + BYTES))))
                .toList();
    }

    /** Posts a letter to the operator's API, and returns the answer. A peer that knows no parts gets it whole. */
    public static byte[] post(RouteClient peer, byte[] letter) throws IOException {
        List<LetterPart> parts = of(PeerRoutes.LETTERS.at(), letter);
        if (parts.isEmpty() || !parts.get(0).isTakenBy(peer)) {
            return peer.call(PeerRoutes.LETTERS.at(), letter);
        }
        byte[] answer = new byte[0];
        for (LetterPart part : parts.subList(1, parts.size())) {
            answer = peer.call(part.target, part.body.toArray());
        }
        return answer;
    }

    private boolean isTakenBy(RouteClient peer) throws IOException {
        try {
            return peer.call(target, body.toArray()).length == 0;
        } catch (ProblemException refused) {
            return false;
        }
    }
}
