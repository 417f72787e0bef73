package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.jitrace.app.json.JsonFactory;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.ws.rs.WebApplicationException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestBodyBinderTest {
    public enum Colour {
        RED,
        GREEN
    }

    public record Line(
            String name,
            @Max(value = 9, message = "at most {value}") int count,
            Optional<Double> weight) {}

    public record Order(
            String title,
            Optional<List<@Valid Line>> lines,
            Optional<Line> one,
            Optional<Long> id,
            @JsonbProperty("for") Optional<String> subject,
            Optional<Boolean> urgent,
            Optional<Colour> colour,
            Optional<Map<String, String>> words,
            Optional<JsonValue> any)
            implements RequestWithAlternatives {
        @Override
        public Set<String> unused(Set<String> sent) {
            return sent.contains("lines") ? Set.of("one") : Set.of();
        }
    }

    private final List<SentRequestFields> sent = new ArrayList<>();

    @Test
    void everyKindOfFieldIsBoundAndWrittenBack() {
        String json = """
                {"any":[1,"x"],"colour":"RED","for":"b","id":9007199254740993,"lines":[{"count":2,"name":"葡萄","weight":1.5},{"count":0,"name":""}],
                "title":"a","urgent":true,"words":{"a":"b"}}""".replace("\n", "");
        Order order = bind(json);

        assertThat(order.lines())
                .contains(List.of(new Line("葡萄", 2, Optional.of(1.5)), new Line("", 0, Optional.empty())));
        assertThat(order.subject()).contains("b");
        assertThat(order.id()).contains(9007199254740993L);
        assertThat(JsonBinding.JSONB.toJson(order)).isEqualTo(json);
    }

    @Test
    void nullCountsAsLeftOut() {
        Order order = bind("{\"title\":\"a\",\"lines\":null,\"any\":null}");

        assertThat(List.of(
                        order.lines(),
                        order.one(),
                        order.id(),
                        order.urgent(),
                        order.colour(),
                        order.words(),
                        order.any()))
                .containsOnly(Optional.empty());
        assertThat(sent).containsExactly(new SentRequestFields(List.of(), Set.of("lines", "any")));
    }

    @Test
    void anUnusedFieldThatNamesNoGoodsIsIgnoredWhateverItsForm() {
        bind("{\"title\":\"a\",\"new\":null,\"lines\":[],\"one\":\"\"}");

        assertThat(sent.getFirst().ignored()).containsExactly("one");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {}                                               | FIELD_MISSING | title   | is missing
            {'title':'a','dryRun':true}                      | FIELD_UNKNOWN | dryRun  | is unknown. Known are title, lines
            {'title':'a','one':{'name':'b','count':1,'x':2}} | FIELD_UNKNOWN | one.x   | is unknown
            {'title':'a','urgent':'false'}                   | FIELD_FORM    | urgent  | must be true or false
            {'title':1}                                      | FIELD_FORM    | title   | must be text
            {'title':'a','id':1.9}                           | FIELD_FORM    | id      | must be a whole number from 0
            {'title':'a','id':-1}                            | FIELD_FORM    | id      | must be a whole number from 0
            {'title':'a','id':'1'}                           | FIELD_FORM    | id      | must be a whole number from 0
            {'title':'a','colour':'red'}                     | FIELD_FORM    | colour  | must be one of RED, GREEN
            {'title':'a','words':{'a':1}}                    | FIELD_FORM    | words.a | must be text
            {'title':'a','lines':{}}                         | FIELD_FORM    | lines   | must be a list
            {'title':'a','lines':[{'count':1}]}              | FIELD_MISSING | lines[0].name  | is missing
            {'title':'a','lines':[{'name':'b'}]}             | FIELD_FORM    | lines[0].count | must be a whole number
            {'title':'a','lines':[{'name':'b','count':10}]}  | FIELD_FORM    | lines[0].count | must be at most 9
            """)
    void aWrongFieldIsRefusedWithItsName(String json, String code, String field, String words) {
        WebApplicationException refused =
                catchThrowableOfType(WebApplicationException.class, () -> bind(json.replace('\'', '"')));

        JsonObject problem = JsonFactory.read((String) refused.getResponse().getEntity());
        assertThat(problem.getInt("status")).isEqualTo(400);
        assertThat(problem.getString("code")).isEqualTo(code);
        assertThat(problem.getString("detail")).startsWith("The field \"" + field + "\" " + words);
    }

    private Order bind(String json) {
        return RequestBodyBinder.bind(JsonFactory.read(json), Order.class, sent::add);
    }
}
