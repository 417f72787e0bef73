package com.jitrace.app.organisation.domainvalidation;

import java.util.ArrayList;
import java.util.Hashtable;
import java.util.List;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.naming.CompositeName;
import javax.naming.Context;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.InitialDirContext;
import org.jspecify.annotations.Nullable;

/** Reads the TXT records of a name, without a cache of its own. */
final class TxtRecordReader {
    private static final Logger LOG = Logger.getLogger(TxtRecordReader.class.getName());
    private static final int TIMEOUT_MILLIS = 2_000;
    private static final int RECORDS_MAX = 50;

    private final String server;

    TxtRecordReader(Optional<String> nameServer) {
        server = nameServer.map(address -> "dns://" + address).orElse("dns:");
    }

    /** The records without quotes and surrounding blanks; empty when there are none or no name server answers. */
    @SuppressWarnings({"BanJNDI", "JdkObsolete"}) // a DNS look-up; JNDI takes its settings in a Hashtable
    List<String> of(String name) {
        Hashtable<String, String> settings = new Hashtable<>();
        settings.put(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.dns.DnsContextFactory");
        settings.put(Context.PROVIDER_URL, server);
        settings.put("com.sun.jndi.dns.timeout.initial", String.valueOf(TIMEOUT_MILLIS));
        settings.put("com.sun.jndi.dns.timeout.retries", "1");
        try {
            InitialDirContext dns = new InitialDirContext(settings);
            try {
                // as a composite name with one part, because the naming of some servers would read a plain text as a
                // URL
                return texts(dns.getAttributes(new CompositeName().add(name), new String[] {"TXT"})
                        .get("TXT"));
            } finally {
                dns.close();
            }
        } catch (NamingException absent) {
            LOG.log(Level.FINE, "no TXT record of " + name, absent);
            return List.of();
        }
    }

    private static List<String> texts(@Nullable Attribute records) throws NamingException {
        List<String> texts = new ArrayList<>();
        for (int i = 0; records != null && i < Math.min(records.size(), RECORDS_MAX); i++) {
            texts.add(String.valueOf(records.get(i)).replace("\"", "").strip());
        }
        return texts;
    }
}
