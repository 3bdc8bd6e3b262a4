package org.kindling.client.http.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import org.kindling.client.http.internal.HttpTransport.Response;

/** Any bytes are an answer or are refused, and never crash their reader. */
class ResponseReaderFuzzTest {
    @FuzzTest(maxDuration = "60s")
    void answer(byte[] bytes) {
        try {
            Response response = new ResponseReader(new ByteArrayInputStream(bytes)).read();

            assertThat(response.status()).isBetween(200, 999);
            assertThat(response.body().length).isLessThan(bytes.length);
        } catch (IOException refused) {
            assertThat(refused).message().isNotEmpty();
        }
    }
}
