package org.kindling.peer.shell;

import org.kindling.peer.shell.net.NetLimits;

/**
 * Resource limits of the shell around a core.
 *
 * @param gossipWaitingMax messages that may wait in the mailbox before gossip is dropped
 * @param heardWaitingMax messages that may wait before all messages from links are dropped
 * @param eventsAtOnce events processed before other tasks of the same thread get a turn
 * @param submissionsMax submitted transactions whose verdict is pending
 * @param questionsMax index queries that wait for the disk; one more is refused
 * @param nodMillis longest interval between two looks at the clock
 * @param leaveMillis how long leaving waits for trackers and disks
 */
public record ShellLimits(
        NetLimits net,
        int gossipWaitingMax,
        int heardWaitingMax,
        int eventsAtOnce,
        int submissionsMax,
        int questionsMax,
        long nodMillis,
        long leaveMillis) {
    public static ShellLimits standard() {
        return new ShellLimits(
                NetLimits.standard(),
                /* gossipWaitingMax= */ 4_096,
                /* heardWaitingMax= */ 16_384,
                /* eventsAtOnce= */ 256,
                /* submissionsMax= */ 4_096,
                /* questionsMax= */ 64,
                /* nodMillis= */ 10_000,
                /* leaveMillis= */ 5_000);
    }
}
