package com.jitrace.pack.connectors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.spi.connector.TradeDocument;
import com.jitrace.testkit.ConnectorContract;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** The contract of each connector, and the answers that must not pass for success. Whole routes are tested in tenant-web. */
class ConnectorsTest {
    @Nested
    class Tryton extends ConnectorContract {
        @Override
        protected TrytonConnector connector() {
            return new TrytonConnector();
        }

        @Test
        void aUserWithoutACompanyIsNotTakenForADayWithoutShipments() {
            assertThatThrownBy(() ->
                            answer(connector().poll(Instant.EPOCH, 0, Map.of()), "{\"result\":{\"company\":null}}"))
                    .hasMessage("fault.no-company");
        }
    }

    @Nested
    class Odoo extends ConnectorContract {
        @Override
        protected OdooConnector connector() {
            return new OdooConnector();
        }

        @Test
        void theOrderNumberIsTheBuyersOwnIfOdooHasIt() {
            assertThat(orderNumber("{\"sale_id\":{}}", "[{\"name\":\"S00042\",\"client_order_ref\":\"PO-7\"}]"))
                    .isEqualTo("PO-7");
            assertThat(orderNumber("{\"sale_id\":{}}", "[{\"name\":\"S00042\",\"client_order_ref\":false}]"))
                    .isEqualTo("S00042");
            assertThat(orderNumber("{}")).isEqualTo("S00042");
        }

        private String orderNumber(String... aboutSales) {
            String transfer = "[{\"id\":1,\"origin\":\"S00042\",\"write_date\":\"2027-01-15 08:00:00\"}]";
            String[] answers = Stream.concat(Stream.of(transfer, "[]"), Stream.of(aboutSales))
                    .toArray(String[]::new);
            return ((TradeDocument.Delivery) answer(connector().poll(Instant.EPOCH, 0, Map.of()), answers)
                            .documents()
                            .getFirst())
                    .order();
        }

        @Test
        void anEmptyPageTakesOneRequest() {
            assertThat(answer(connector().poll(Instant.EPOCH, 0, Map.of()), "[]")
                            .more())
                    .isFalse();
        }
    }

    @Nested
    class Vendure extends ConnectorContract {
        @Override
        protected VendureConnector connector() {
            return new VendureConnector();
        }

        @Test
        void anErrorInASuccessfulAnswerIsAFault() {
            assertThatThrownBy(() -> answer(
                            connector().sendLinks("1", List.of(), Map.of()), "{\"errors\":[{\"message\":\"no\"}]}"))
                    .hasMessage("fault.refused");
        }
    }

    @Nested
    class Shopify extends ConnectorContract {
        @Override
        protected ShopifyConnector connector() {
            return new ShopifyConnector();
        }

        @Test
        void theSignatureIsThatOfTheSecondCaseOfRfc4231() {
            Map<String, String> headers =
                    Map.of("x-shopify-hmac-sha256", "W9zBRr9gdU5qBCQmCJV1x1oAPwidJzmDnexYuWTsOEM=");
            assertThat(connector()
                            .isSigned(
                                    headers,
                                    "what do ya want for nothing?".getBytes(StandardCharsets.UTF_8),
                                    Map.of("signing-secret", "Jefe")))
                    .isTrue();
        }
    }

    @Nested
    class Idoc extends ConnectorContract {
        private static final String PALLET = """
                <DELVRY07><IDOC><EDI_DC40><SNDPRN>P01</SNDPRN><TEST/></EDI_DC40><E1EDL20><VBELN>0080001</VBELN>
                <E1EDL24><LFIMG>12.000</LFIMG><VRKME>PCE</VRKME><ZCODE>A</ZCODE></E1EDL24>
                <E1EDL37><EXIDV>00340123450000000017</EXIDV>
                  <E1EDL44><VELIN>3</VELIN><EXIDV>00340123450000000024</EXIDV></E1EDL44></E1EDL37>
                <E1EDL37><EXIDV>00340123450000000024</EXIDV></E1EDL37></E1EDL20></IDOC></DELVRY07>""";

        @Override
        protected IdocConnector connector() {
            return new IdocConnector();
        }

        @Test
        void theGoodsAreTheOutermostUnitsOrTheCodesOfTheChosenField() {
            assertThat(read(PALLET, Map.of("piece-unit", "PCE")))
                    .containsExactly(new TradeDocument.Delivery(
                            "P01/80001",
                            "80001",
                            "",
                            List.of(),
                            List.of("340123450000000017"),
                            12,
                            Map.of(),
                            List.of(
                                    new TradeDocument.HandlingUnit(
                                            "340123450000000017", List.of("340123450000000024"), List.of(), 0),
                                    new TradeDocument.HandlingUnit("340123450000000024", List.of(), List.of(), 0))));
            assertThat(read(PALLET, Map.of("code-field", "ZCODE")))
                    .containsExactly(new TradeDocument.Delivery("P01/80001", "80001", "", List.of(), List.of("A"), 0));
        }

        @Test
        void aTestADeletionAndADocumentTypeAreRefused() {
            assertThatThrownBy(() -> read(PALLET.replace("<TEST/>", "<TEST>X</TEST>"), Map.of()))
                    .hasMessage("fault.test-idoc");
            assertThatThrownBy(() ->
                            read(PALLET.replace("</VBELN>", "</VBELN><E1EDL18><QUALF>DEL</QUALF></E1EDL18>"), Map.of()))
                    .hasMessage("fault.deleted");
            assertThatThrownBy(() -> read("<!DOCTYPE DELVRY07>" + PALLET, Map.of()))
                    .hasMessage("fault.no-xml");
        }

        @Test
        void tooManyElementsOrNamesAreRefused() {
            String names = IntStream.range(0, 20_000)
                    .mapToObj(name -> "<n" + name + "/>")
                    .collect(Collectors.joining());
            for (String content : List.of("<a/>".repeat(2_000_000), names)) {
                assertThatThrownBy(() -> read("<a>" + content + "</a>", Map.of()))
                        .hasMessage("fault.large-xml");
            }
        }

        private List<TradeDocument> read(String xml, Map<String, String> settings) {
            return connector().read(xml.getBytes(StandardCharsets.UTF_8), settings);
        }
    }

    @Test
    void jsonThatIsTooDeepOrTooLargeIsRefused() {
        for (String json : List.of("[".repeat(1_500) + "]".repeat(1_500), "[" + "[],".repeat(600_000) + "0]")) {
            assertThatThrownBy(() -> ExternalJsonValue.parse(json)).hasMessage("fault.large-json");
        }
        assertThatThrownBy(() -> ExternalJsonValue.parse("[" + "9".repeat(2_000) + "]"))
                .hasMessage("fault.no-json");
    }
}
