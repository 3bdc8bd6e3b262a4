package org.kindling.tracker.tls;

import java.nio.file.Path;

/**
 * Two PEM files, as ACME clients write them, or the same file twice if it holds the key and the certificates.
 *
 * @param certificate the certificate of the server, followed by those of intermediate authorities
 * @param key its private key, not encrypted
 */
public record CertificateFiles(Path certificate, Path key) {}
