package com.jitrace.app.outbound;

import com.jitrace.app.outbound.OutboundException.Reason;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.apache.hc.core5.ssl.SSLContexts;

/**
 * The way out for every connection to an address that a user has named. A name is resolved once and the connection goes to the addresses that were
 * checked, so a second DNS answer cannot lead elsewhere. It follows no redirect and repeats nothing. Call it outside transactions.
 */
public final class OutboundGuard {
    @FunctionalInterface
    public interface NameLookup {
        List<InetAddress> addresses(String host) throws UnknownHostException;
    }

    private final OutboundPolicy policy;
    private final NameLookup names;
    private final Supplier<SSLContext> tls;

    /** With this machine's name servers and the JVM's trusted certificates. */
    public OutboundGuard(OutboundPolicy policy) {
        this(policy, host -> List.of(InetAddress.getAllByName(host)), SSLContexts::createSystemDefault);
    }

    public OutboundGuard(OutboundPolicy policy, NameLookup names, Supplier<SSLContext> tls) {
        this.policy = policy;
        this.names = names;
        this.tls = tls;
    }

    /** Why a typed HTTP address would be refused now; it connects to nothing. */
    public Optional<Reason> refusal(String typed) {
        if (typed.length() > OutboundPolicy.ADDRESS_CHARACTERS_MAX) {
            return Optional.of(Reason.MALFORMED);
        }
        try {
            checked(new URI(typed));
            return Optional.empty();
        } catch (URISyntaxException e) {
            return Optional.of(Reason.MALFORMED);
        } catch (OutboundException e) {
            return Optional.of(e.reason());
        }
    }

    /** The address to connect to with another encrypted protocol, such as SFTP. The caller must not resolve the name again. */
    public InetSocketAddress checkedAddress(String host, int port) throws OutboundException {
        return new InetSocketAddress(checked(host, port, true).getFirst(), port);
    }

    /** The whole answer; one above the request's limit is a failure. */
    public OutboundResponse send(OutboundRequest request) throws OutboundException {
        OutboundResponse answer = sendForExcerpt(request.limited(request.timeout(), request.answerBytesMax() + 1));
        if (answer.body().length > request.answerBytesMax()) {
            throw new OutboundException(Reason.TOO_LARGE);
        }
        return answer;
    }

    /** The answer, cut off at the request's limit. */
    public OutboundResponse sendForExcerpt(OutboundRequest request) throws OutboundException {
        return callTo(request.address()).send(request);
    }

    /** For many requests of one organisation to few servers. */
    public OutboundConnections connections() {
        return new OutboundConnections(this);
    }

    /** For addresses that strangers name: the private servers that the operators have listed are not meant for them. */
    public OutboundGuard withoutListedHosts() {
        return new OutboundGuard(new OutboundPolicy(Set.of(), policy.loopback()), names, tls);
    }

    HttpCall callTo(URI address) throws OutboundException {
        // a proxy resolves the name again, so only servers that need no check may be reached through the JVM's
        if (OutboundPolicy.isWellFormed(address) && policy.lists(address.getHost(), OutboundPolicy.port(address))) {
            return new HttpCall(names, ProxySelector.getDefault(), tls.get());
        }
        List<InetAddress> addresses = checked(address);
        return new HttpCall(host -> addresses, ProxySelector.of(null), tls.get());
    }

    private List<InetAddress> checked(URI address) throws OutboundException {
        if (!OutboundPolicy.isWellFormed(address)) {
            throw new OutboundException(Reason.MALFORMED);
        }
        return checked(address.getHost(), OutboundPolicy.port(address), OutboundPolicy.isEncrypted(address));
    }

    private List<InetAddress> checked(String host, int port, boolean encrypted) throws OutboundException {
        if (host.isBlank() || port < 1 || port > OutboundPolicy.PORT_MAX) {
            throw new OutboundException(Reason.MALFORMED);
        }
        try {
            List<InetAddress> addresses = names.addresses(host);
            Optional<Reason> refusal = policy.refusal(host, port, encrypted, addresses);
            if (refusal.isPresent()) {
                throw new OutboundException(refusal.get());
            }
            return addresses;
        } catch (UnknownHostException e) {
            throw new OutboundException(Reason.UNKNOWN_HOST, e);
        }
    }
}
