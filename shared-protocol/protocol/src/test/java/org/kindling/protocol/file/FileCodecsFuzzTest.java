package org.kindling.protocol.file;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;

/** Any input is refused, or decodes to a value whose encoding is the input. */
class FileCodecsFuzzTest {

    /** The input follows the prefix. */
    @FuzzTest(maxDuration = "60s")
    void fileRecord(byte[] bytes) {
        isRecord(FileRecord.PREFIX.concat(Bytes.of(bytes)));
    }

    @FuzzTest(maxDuration = "60s")
    void step(byte[] bytes) {
        isStep(Bytes.of(bytes));
    }

    static boolean isRecord(Bytes bytes) {
        Optional<FileRecord> record = FileRecord.decode(bytes);
        record.ifPresent(read -> assertThat(read.inscription().content()).isEqualTo(bytes));
        return record.isPresent();
    }

    static boolean isStep(Bytes bytes) {
        try {
            FileStep step = FileStepCodec.decode(ByteBuffer.wrap(bytes.toArray()));
            assertThat(FileStepCodec.encode(step)).isEqualTo(bytes);
            assertThat(FileStepCodec.size(step)).isEqualTo(bytes.size());
            return true;
        } catch (MalformedException refused) {
            return false;
        }
    }
}
