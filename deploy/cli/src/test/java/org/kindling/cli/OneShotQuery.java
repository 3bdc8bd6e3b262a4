package org.kindling.cli;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.InetAddress;
import java.net.MulticastSocket;
import java.net.NetworkInterface;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Asks for the IPv4 address of a name by multicast DNS (RFC 6762 §5.1) until it is answered. Only for namespaces. */
final class OneShotQuery {
    private static final int TRIES_MAX = 120;

    private OneShotQuery() {}

    /** @param arguments the name, and the own address */
    public static void main(String[] arguments) throws IOException {
        ByteArrayOutputStream query = new ByteArrayOutputStream();
        query.write(new byte[] {0, 56, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0});
        for (String label : arguments[0].split("\\.", -1)) {
            query.write(label.length());
            query.write(label.getBytes(StandardCharsets.US_ASCII));
        }
        query.write(new byte[] {0, 0, 1, 0, 1});
        try (MulticastSocket socket = new MulticastSocket()) {
            socket.setNetworkInterface(NetworkInterface.getByInetAddress(InetAddress.getByName(arguments[1])));
            socket.setSoTimeout(1_000);
            for (int tried = 0; tried < TRIES_MAX; tried++) {
                socket.send(new DatagramPacket(
                        query.toByteArray(), query.size(), InetAddress.getByName("224.0.0.251"), 5353));
                DatagramPacket answer = new DatagramPacket(new byte[1_500], 1_500);
                try {
                    socket.receive(answer);
                } catch (SocketTimeoutException again) {
                    continue;
                }
                // The only record ends with its time to live, the length 4 and the address.
                int end = answer.getLength();
                InetAddress address = InetAddress.getByAddress(Arrays.copyOfRange(answer.getData(), end - 4, end));
                System.out.printf(
                        "{\"address\": \"%s\", \"seconds\": %d}%n",
                        address.getHostAddress(),
                        ByteBuffer.wrap(answer.getData()).getInt(end - 10));
                return;
            }
        }
        throw new IOException("no answer for " + arguments[0]);
    }
}
