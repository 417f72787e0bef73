package com.jitrace.app.goods.outcome;

import com.jitrace.app.text.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Why a step with goods was not recorded.
 *
 * @param subject the code, batch, items or unit concerned, or ""
 * @param code key of the text that says what to do
 * @param blocked the goods and their obstacle, if that is the reason; the text then names the goods
 * @param region the place and the authorised ones, if that is the reason
 * @param arguments for the text: {0}, {1}…; with blocked goods they follow those of the goods, from {4}
 */
public record MovementRefusal(
        String subject,
        String code,
        Optional<MovementObstacle> blocked,
        Optional<UnauthorisedRegion> region,
        List<Object> arguments) {
    /** The subject of a refused time. It is the name of a field for programs, and means nothing to people. */
    public static final String TIME = "at";

    public MovementRefusal {
        arguments = List.copyOf(arguments);
    }

    public MovementRefusal(
            String subject, String code, Optional<MovementObstacle> blocked, Optional<UnauthorisedRegion> region) {
        this(subject, code, blocked, region, List.of());
    }

    public MovementRefusal(String subject, String code, Optional<MovementObstacle> blocked) {
        this(subject, code, blocked, Optional.empty());
    }

    public MovementRefusal(String subject, String code) {
        this(subject, code, Optional.empty());
    }

    public MovementRefusal withArguments(Object... values) {
        return new MovementRefusal(subject, code, blocked, region, List.of(values));
    }

    public MovementRefusal withSubject(String name) {
        return new MovementRefusal(name, code, blocked, region, arguments);
    }

    /** The same obstacle for these goods. */
    public MovementRefusal about(ItemRangeOrUnit goods) {
        return new MovementRefusal(
                goods.toString(),
                code,
                blocked.map(one -> new MovementObstacle(one.why(), goods, one.other(), one.remedy())),
                region,
                arguments);
    }

    /** See {@link MovementRefusalReason#isStop}. */
    public boolean isStop() {
        return blocked.filter(one -> one.why().isStop()).isPresent();
    }

    /** The code that programs see: a pack's own for its rules. */
    public String publicCode() {
        return blocked.filter(one -> one.why() == MovementRefusalReason.PACK_RULE)
                .map(MovementObstacle::other)
                .orElse(code);
    }

    /** The text; it calls blocked goods by the subject. */
    public String sentence(Texts texts) {
        return region.map(one -> one.sentence(texts))
                .orElseGet(() -> texts.say(code, textArguments().toArray()));
    }

    /** All arguments of the text, with those of blocked goods. */
    public List<Object> textArguments() {
        return blocked.map(one -> textArguments(subject, one.goods().count(), one.other()))
                .orElse(arguments);
    }

    /**
     * The text about blocked goods, with the names that the reader knows.
     *
     * @param other in place of {@link MovementObstacle#other}
     */
    public String sentence(Texts texts, String goods, int count, String other) {
        return texts.say(code, textArguments(goods, count, other).toArray());
    }

    private List<Object> textArguments(String goods, int count, String other) {
        List<Object> values = new ArrayList<>(List.of(
                goods, count, other, blocked.map(MovementObstacle::remedy).orElse("")));
        values.addAll(arguments);
        return values;
    }
}
