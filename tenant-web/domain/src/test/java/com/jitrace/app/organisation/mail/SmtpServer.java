package com.jitrace.app.organisation.mail;

import jakarta.mail.MessagingException;
import jakarta.mail.Multipart;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import javax.net.ServerSocketFactory;
import javax.net.ssl.SSLContext;

/** A small mail server on this machine (RFC 5321). It knows no mailbox whose name begins with "unknown". */
public final class SmtpServer implements AutoCloseable {
    static final String PASSWORD = "of the mail server";

    private final ServerSocket socket;
    private final List<Map.Entry<String, String>> received = new CopyOnWriteArrayList<>();
    private final List<String> closed = new CopyOnWriteArrayList<>();
    private volatile boolean down;
    private volatile String refusal = "";
    private volatile String refusedStep = "RCPT";
    private volatile Optional<SSLContext> startTls = Optional.empty();
    private final List<String> logins = new CopyOnWriteArrayList<>();

    public SmtpServer() {
        this(ServerSocketFactory.getDefault());
    }

    SmtpServer(ServerSocketFactory sockets) {
        try {
            socket = sockets.createServerSocket(0, 10, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Thread.ofPlatform().daemon().start(this::serve);
    }

    public URI url() {
        return URI.create("smtp://127.0.0.1:" + socket.getLocalPort());
    }

    /** While it is down it hangs up without a word. */
    public void down(boolean now) {
        down = now;
    }

    public void closeMailbox(String address) {
        closed.add("RCPT TO:<" + address + ">");
    }

    /** Answers each recipient with this line; "" ends that. */
    void refuse(String answer) {
        refuse("RCPT", answer);
    }

    /** @param step a command; with DATA the answer comes after the content */
    void refuse(String step, String answer) {
        refusedStep = step;
        refusal = answer;
    }

    /** From now on it offers a login only after STARTTLS. */
    void offerStartTls(SSLContext context) {
        startTls = Optional.of(context);
    }

    /** Each try, decoded. */
    List<String> logins() {
        return logins;
    }

    /** The messages for this address as they came, oldest first. */
    public List<String> to(String address) {
        return received.stream()
                .filter(one -> one.getKey().equals(address))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** The same letters as a person reads them. */
    public List<String> plainTextsTo(String address) throws MessagingException, IOException {
        List<String> texts = new ArrayList<>();
        for (String raw : to(address)) {
            MimeMessage letter = new MimeMessage(
                    Session.getInstance(new Properties()),
                    new ByteArrayInputStream(raw.getBytes(StandardCharsets.UTF_8)));
            texts.add((String) ((Multipart) letter.getContent()).getBodyPart(0).getContent());
        }
        return texts;
    }

    private void serve() {
        while (!socket.isClosed()) {
            try (Socket client = socket.accept()) {
                if (!down) {
                    talk(client, false);
                }
            } catch (IOException e) {
                System.out.println("mail server: " + e.getMessage());
            }
        }
    }

    private void talk(Socket client, boolean upgraded) throws IOException {
        BufferedReader in = new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
        PrintStream out = new PrintStream(client.getOutputStream(), true, StandardCharsets.UTF_8);
        out.print(upgraded ? "" : "220 test\r\n");
        String to = "";
        for (String line = in.readLine(); line != null && !line.equals("QUIT"); line = in.readLine()) {
            boolean refused = line.startsWith(refusedStep) && !refusal.isEmpty();
            String answer =
                    line.startsWith("RCPT TO:<unknown") || closed.contains(line) ? "550 no such mailbox" : "250 ok";
            if (line.startsWith("EHLO")) {
                answer = "250-test\r\n250 " + (startTls.isPresent() && !upgraded ? "STARTTLS" : "AUTH PLAIN XOAUTH2");
            } else if (line.equals("STARTTLS")) {
                out.print("220 go on\r\n");
                talk(
                        startTls.orElseThrow()
                                .getSocketFactory()
                                .createSocket(client, InputStream.nullInputStream(), true),
                        true);
                return;
            } else if (line.startsWith("AUTH ")) {
                answer = logIn(line);
            } else if (line.startsWith("RCPT")) {
                to = line.replaceAll(".*<|>.*", "");
            } else if (line.equals("DATA")) {
                out.print("354 go on\r\n");
                String content = in.lines()
                        .takeWhile(text -> !text.equals("."))
                        .map(text -> text.replaceFirst("^\\.", ""))
                        .collect(Collectors.joining("\r\n"));
                if (!refused) {
                    received.add(Map.entry(to, content));
                }
            }
            out.print((refused ? refusal : answer) + "\r\n");
        }
    }

    private String logIn(String line) {
        String login = new String(Base64.getDecoder().decode(line.replaceFirst(".* ", "")), StandardCharsets.UTF_8);
        logins.add(login);
        return login.endsWith("\0" + PASSWORD) || line.startsWith("AUTH XOAUTH2 ") ? "235 ok" : "535 wrong password";
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
