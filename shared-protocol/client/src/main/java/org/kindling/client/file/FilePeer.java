package org.kindling.client.file;

import java.io.IOException;
import org.kindling.api.ApiRoute;
import org.kindling.api.file.FilesAnswer;
import org.kindling.client.http.RouteClient;
import org.kindling.protocol.crypto.Hash;

/**
 * How {@link SharedFiles} reaches a network: through one trusted peer, or through any that proves its answers.
 *
 * @deprecated use {@code files()} of either client
 */
@Deprecated
public interface FilePeer {

    /** One attempt, which may be repeated. */
    @FunctionalInterface
    interface Call<T> {
        T on(RouteClient peer) throws IOException;
    }

    /** Repeats the call for a time while peers are busy or do not answer. */
    <T> T call(Call<T> call) throws IOException;

    /** A page of files; without those that are not proven, if proofs are wanted. */
    FilesAnswer page(ApiRoute.Target<Void, FilesAnswer> target) throws IOException;

    /** Waits until {@link #page} reflects this transaction. */
    void await(Hash transaction) throws IOException;

    /** The most bytes of one upload. */
    int uploadBytes();
}
