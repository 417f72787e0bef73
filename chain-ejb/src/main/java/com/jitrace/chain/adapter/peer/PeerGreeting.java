package com.jitrace.chain.adapter.peer;

import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.node.peer.NodeFormat;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a connecting node sends first: the texts {@code jitrace/v<format>/peer}, the chain's id and its own name, and then the newest version of the
 * rules that it knows, as uint32 BE. The three texts are the same in each format, so that a node can name a peer that it does not understand.
 *
 * @param format the sender's {@link NodeFormat}
 * @param rules 0 if the sender has another format
 */
record PeerGreeting(int format, String chainId, String name, int rules) {
    private static final Pattern HELLO = Pattern.compile("jitrace/v([1-9][0-9]{0,5})/peer");

    static PeerGreeting of(String chainId, String name) {
        return new PeerGreeting(NodeFormat.VERSION, chainId, name, ChainLimits.RULES_VERSION);
    }

    static PeerGreeting read(DataInputStream in) throws IOException {
        Matcher hello = HELLO.matcher(in.readUTF());
        if (!hello.matches()) {
            throw new IOException("not a node of JiTrace");
        }
        int format = Integer.parseInt(hello.group(1));
        return new PeerGreeting(format, in.readUTF(), in.readUTF(), format == NodeFormat.VERSION ? in.readInt() : 0);
    }

    void write(DataOutputStream out) throws IOException {
        out.writeUTF("jitrace/v" + format + "/peer");
        out.writeUTF(chainId);
        out.writeUTF(name);
        out.writeInt(rules);
        out.flush();
    }
}
