package org.kindling.peer.shell.net.tls;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.kindling.protocol.crypto.PublicKey;

/**
 * Accepts exactly one certificate: valid now, over an elliptic-curve key, self-signed, with a valid {@link KeyBinding}.
 * Authorities and host names play no part: access is decided by node key.
 */
public final class SingleCertificateTrust extends X509ExtendedTrustManager {
    /**
     * The node key that a certificate chain proves.
     *
     * @throws CertificateException if it proves none; the message says why
     */
    public static PublicKey provenKey(X509Certificate[] chain) throws CertificateException {
        if (chain.length != 1) {
            throw new CertificateException(chain.length + " certificates instead of one");
        }
        X509Certificate certificate = chain[0];
        certificate.checkValidity();
        if (!certificate.getPublicKey().getAlgorithm().equals("EC")) {
            throw new CertificateException("the certificate's key is not an elliptic-curve key");
        }
        try {
            certificate.verify(certificate.getPublicKey());
        } catch (GeneralSecurityException e) {
            throw new CertificateException("the certificate is not self-signed", e);
        }
        return KeyBinding.provenBy(certificate);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        provenKey(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        provenKey(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        provenKey(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        provenKey(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        provenKey(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        provenKey(chain);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
