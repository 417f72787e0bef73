package com.jitrace.sdk;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.EdECPrivateKeySpec;
import java.security.spec.NamedParameterSpec;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;

/** Writes the list of jars that the launcher's {@code SignedPluginJarManifest} specifies and reads. */
public final class PackList {
    private static final int NAME_CHARACTERS_MAX = 200;

    private PackList() {}

    /**
     * @param jars SHA-256 in hex by file name
     * @param privateKey Ed25519 seed, 32 bytes
     */
    public static String sign(Map<String, String> jars, byte[] privateKey) {
        StringBuilder text = new StringBuilder("jitrace packs 1\n");
        new TreeMap<>(jars).forEach((name, sha256) -> text.append(sha256 + " " + listed(name) + "\n"));
        try {
            Signature signature = Signature.getInstance("Ed25519");
            signature.initSign(KeyFactory.getInstance("Ed25519")
                    .generatePrivate(new EdECPrivateKeySpec(NamedParameterSpec.ED25519, privateKey)));
            signature.update(text.toString().getBytes(StandardCharsets.US_ASCII));
            return text + "\n" + HexFormat.of().formatHex(signature.sign()) + "\n";
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK cannot sign with Ed25519", e);
        }
    }

    /** The name is for information only, but a blank in it would make the whole list invalid. */
    private static String listed(String name) {
        String plain = name.replaceAll("[^\\w.-]", "_");
        return plain.substring(0, Math.min(plain.length(), NAME_CHARACTERS_MAX));
    }
}
