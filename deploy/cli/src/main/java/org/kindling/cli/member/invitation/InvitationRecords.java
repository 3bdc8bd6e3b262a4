package org.kindling.cli.member.invitation;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import org.kindling.api.json.Json;
import org.kindling.api.json.MalformedJsonException;
import org.kindling.api.member.MembersAnswer;
import org.kindling.cli.support.NewFile;
import org.kindling.files.FileAccess;
import org.kindling.files.TextFile;

/**
 * The invitations that were created or approved with one data directory, one JSON object a line, without secrets.
 *
 * <p>Rationale: the ledger learns of an invitation only when it is used. Lines are only appended, so commands at the
 * same time lose none, and a line that a crash has cut is skipped.
 */
public record InvitationRecords(Path file) {

    /** About 50,000 invitations. */
    private static final int BYTES_MAX = 16 << 20;

    public static InvitationRecords in(Path data) {
        return new InvitationRecords(data.resolve("invitations.jsonl"));
    }

    /** Oldest first; an invitation has another line for each approval. */
    public List<KnownInvitation> read() throws IOException {
        try {
            // Not decoded strictly, because a crash may have cut a line within a character.
            byte[] content = TextFile.bytes(file, BYTES_MAX);
            return TextFile.decodeLeniently(content)
                    .lines()
                    .flatMap(line -> parse(line).stream())
                    .toList();
        } catch (NoSuchFileException none) {
            return List.of();
        }
    }

    public static Optional<KnownInvitation> parse(String line) {
        try {
            return KnownInvitation.of(Json.read(line, MembersAnswer.Invitation.class));
        } catch (MalformedJsonException cut) {
            return Optional.empty();
        }
    }

    public void add(KnownInvitation invitation) throws IOException {
        try (FileChannel channel = FileAccess.open(
                file,
                NewFile.PRIVATE,
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND,
                LinkOption.NOFOLLOW_LINKS)) {
            // The line break comes first, so that it also ends a line that was cut.
            ByteBuffer line = StandardCharsets.UTF_8.encode("\n" + Json.write(invitation.json()));
            while (line.hasRemaining()) {
                channel.write(line);
            }
            channel.force(true);
        }
        // The user of a service must still be able to back up its directory after root has run the command.
        FileAccess.giveToOwnerOf(file.resolveSibling("."), file);
    }
}
