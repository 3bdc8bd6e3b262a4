package org.kindling.client;

import java.io.IOException;
import java.time.Duration;
import org.kindling.api.ApiRoute;
import org.kindling.api.file.FilesAnswer;
import org.kindling.api.file.UploadAnswer;
import org.kindling.client.file.FilePeer;
import org.kindling.client.internal.Retries;
import org.kindling.protocol.crypto.Hash;

/** Reaches files through the API of one peer, and believes its answers. */
record TrustedFilePeer(KindlingClient client, Duration retryTimeout, Duration blockTimeout) implements FilePeer {

    @Override
    public <T> T call(Call<T> call) throws IOException {
        return new Retries(retryTimeout).read(() -> call.on(client.peer()));
    }

    @Override
    public FilesAnswer page(ApiRoute.Target<Void, FilesAnswer> target) throws IOException {
        return call(peer -> peer.call(target));
    }

    @Override
    public void await(Hash transaction) throws IOException {
        client.await(transaction, new WaitTarget.Available(1), blockTimeout);
    }

    @Override
    public int uploadBytes() {
        // Less than the API takes, because nginx passes no more by default.
        return UploadAnswer.PUBLIC_BYTES_MAX;
    }
}
