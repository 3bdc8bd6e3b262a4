package org.kindling.peer.shell.notice;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.kindling.api.ApiRoute;
import org.kindling.peer.shell.PeerService;
import org.kindling.peer.shell.ServiceHost;
import org.kindling.peer.shell.api.request.Readers;
import org.kindling.peer.shell.api.request.RouteTable;
import org.kindling.peer.shell.disk.log.SmallFile;

/** An example of a service: the operator stores a notice, and wallets read it. */
public final class NoticeService implements PeerService {
    private static final String FILE = "notices/latest";
    private static final ApiRoute<Void, byte[]> READ =
            new ApiRoute<>(ApiRoute.Method.GET, "/v1/notice", List.of(), Void.class, byte[].class, "text/plain", false);
    private static final ApiRoute<Void, byte[]> WRITE = new ApiRoute<>(
            ApiRoute.Method.PUT, "/v1/notice/{text}", List.of(), Void.class, byte[].class, "text/plain", true);

    @Override
    public Running start(ServiceHost host, Core core) {
        SmallFile file = host.files().apply(FILE);
        return new Running() {
            @Override
            public void routes(RouteTable table) {
                table.serve(
                        READ,
                        Readers.wallets(Readers.FROM_DISK),
                        (context, any) ->
                                host.onLoop(() -> host.work(() -> file.read().orElse(new byte[0]))));
                table.serve(
                        WRITE, context -> host.onLoop(() -> host.work(() -> write(file, context.pathParam("text")))));
            }
        };
    }

    private static byte[] write(SmallFile file, String text) throws IOException {
        byte[] content = text.getBytes(StandardCharsets.UTF_8);
        Files.createDirectories(file.path().getParent());
        file.write(content);
        return content;
    }

    @Override
    public List<Path> backupFiles(Path data) {
        return List.of(data.resolve(FILE));
    }
}
