package org.kindling.peer.shell.portmap;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/**
 * The result of a UPnP action (UPnP Device Architecture 1.1, §3.2).
 *
 * @param error the UPnP error code; 0 for success
 */
record SoapAnswer(int error, Map<String, String> fields) {
    private static final int OK = 200;
    private static final int ACTION_FAILED = 501;

    static SoapAnswer of(RouterHttp.Answer answer) throws IOException {
        Map<String, String> fields = new HashMap<>();
        Xml.records(answer.body()).forEach(fields::putAll);
        String code = fields.getOrDefault("errorCode", "");
        if (code.matches("[1-9][0-9]{0,3}")) {
            return new SoapAnswer(Integer.parseInt(code), fields);
        }
        if (answer.status() != OK) {
            // Some routers give no reason for any failure, not even for an entry that does not exist.
            return new SoapAnswer(ACTION_FAILED, Map.of("errorDescription", "(HTTP status " + answer.status() + ")"));
        }
        return new SoapAnswer(0, fields);
    }

    boolean isSuccess() {
        return error == 0;
    }

    /** Empty if it is missing. */
    String field(String name) {
        return fields.getOrDefault(name, "");
    }
}
