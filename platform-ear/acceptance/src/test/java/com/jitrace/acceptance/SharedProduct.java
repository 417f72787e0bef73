package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.mail.SmtpServer;
import com.jitrace.launcher.process.DeadlinePoller;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.extension.ExtensionContext;

/** One running product for the test classes of a process, because a start takes longer than most of them. JUnit closes it after the last one. */
final class SharedProduct implements AutoCloseable {

    private static final Duration SEEDED_WITHIN = Duration.ofSeconds(180);

    private final SmtpServer mail = new SmtpServer();
    private final DemoSite demo;

    private SharedProduct() throws IOException, SQLException {
        demo = DemoSite.open(
                "shared",
                Map.of(
                        "JITRACE_DEMO_PARTS",
                        "true",
                        // the walks mirror the chain, and change its files
                        "JITRACE_CHAIN_CLOSED",
                        "false",
                        "JITRACE_PROXIES",
                        "127.0.0.1",
                        "JITRACE_MAIL_SERVER",
                        mail.url().toString(),
                        "JITRACE_MAIL_PER_MINUTE",
                        "6000",
                        "JITRACE_MAIL_FROM",
                        "trace@demo.example"));
        spareTheDisk();
        assertThat(DeadlinePoller.await(SEEDED_WITHIN, this::hasParts))
                .as("the demo's parts are there")
                .isTrue();
    }

    /** The first class that needs it starts it. */
    static SharedProduct forClass(ExtensionContext context) throws IOException, SQLException {
        ExtensionContext.Store store = storeOfTheProcess(context);
        SharedProduct product = store.get(SharedProduct.class, SharedProduct.class);
        if (product == null) {
            product = new SharedProduct();
            store.put(SharedProduct.class, product);
        }
        return product;
    }

    /** With several processes Maven hands out one class at a time, and the store of the root context ends with it. */
    static ExtensionContext.Store storeOfTheProcess(ExtensionContext context) {
        return context.getStore(
                ExtensionContext.StoreScope.LAUNCHER_SESSION, ExtensionContext.Namespace.create(SharedProduct.class));
    }

    /** Each organisation has about ninety tables, and no test cuts the power of this product. */
    private void spareTheDisk() throws SQLException {
        if (System.getenv("JITRACE_DB_URL") == null) {
            try (Connection connection = demo.connect("");
                    Statement statement = connection.createStatement()) {
                statement.execute(
                        "SET GLOBAL innodb_flush_log_at_trx_commit = 0, innodb_file_per_table = 0, sync_frm = 0");
            }
        }
    }

    private boolean hasParts() {
        return Client.demo(demo.url()).getJsonArray("parts").toString().contains("TO_ASSEMBLE");
    }

    DemoSite demo() {
        return demo;
    }

    SmtpServer mail() {
        return mail;
    }

    @Override
    public void close() throws IOException {
        demo.close();
        mail.close();
    }
}
