package com.jitrace.pack.connectors;

import com.jitrace.spi.MessageBundle;
import com.jitrace.spi.connector.Connector;
import com.jitrace.spi.connector.ConnectorSetting;
import com.jitrace.spi.connector.PollConnector;
import com.jitrace.spi.connector.TradeDocument;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/** What the connectors of this jar share. */
abstract class BaseConnector implements Connector {
    static final int PAGE_ROWS = 20;

    private final String id;
    private final List<ConnectorSetting> settings;

    BaseConnector(String id, ConnectorSetting... settings) {
        this.id = id;
        this.settings = List.of(settings);
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public String packId() {
        return "connectors";
    }

    @Override
    public MessageBundle messages() {
        return new MessageBundle("com.jitrace.pack.connectors.texts");
    }

    @Override
    public List<ConnectorSetting> settings() {
        return settings;
    }

    static PollConnector.PollPage page(
            List<ExternalJsonValue> rows,
            Function<ExternalJsonValue, Instant> changed,
            Function<ExternalJsonValue, TradeDocument> document) {
        return new PollConnector.PollPage(
                rows.stream().map(document).toList(),
                rows.size(),
                rows.stream().map(changed).max(Comparator.naturalOrder()).orElse(Instant.EPOCH),
                rows.size() == PAGE_ROWS);
    }
}
