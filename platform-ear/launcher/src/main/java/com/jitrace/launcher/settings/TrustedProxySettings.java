package com.jitrace.launcher.settings;

import com.jitrace.launcher.trouble.StartFailedException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The proxies that the application trusts, as addresses or networks. The application reads the same texts; they are checked here, too, because a
 * wrong one should end the start before anything runs.
 */
public record TrustedProxySettings(List<String> networks) {
    private static final String OCTET = "(?:25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])";

    /** Addresses in digits, which {@link InetAddress} never looks up as names. */
    private static final String ADDRESS = OCTET + "(?:\\." + OCTET + "){3}|[0-9A-Fa-f]{0,4}:[0-9A-Fa-f:]*[0-9.]*";

    private static final Pattern NETWORK = Pattern.compile("(" + ADDRESS + ")(?:/([1-9][0-9]{0,2}))?");

    public TrustedProxySettings {
        networks = List.copyOf(networks);
        networks.stream().filter(text -> !isNetwork(text)).findFirst().ifPresent(text -> {
            throw new StartFailedException("JITRACE_PROXIES must be addresses or networks, separated by commas, like"
                    + " 127.0.0.1,10.1.2.0/24,2001:db8::/32; \"" + text + "\" is none");
        });
    }

    static TrustedProxySettings read(String list) {
        return new TrustedProxySettings(
                list.isBlank()
                        ? List.of()
                        : Arrays.stream(list.split(",", -1)).map(String::strip).toList());
    }

    private static boolean isNetwork(String text) {
        Matcher parts = NETWORK.matcher(text);
        if (!parts.matches()) {
            return false;
        }
        try {
            int bits = InetAddress.getByName(parts.group(1)).getAddress().length * Byte.SIZE;
            return parts.group(2) == null || Integer.parseInt(parts.group(2)) <= bits;
        } catch (UnknownHostException notAnAddress) {
            return false;
        }
    }

    @Override
    public String toString() {
        return String.join(",", networks);
    }
}
