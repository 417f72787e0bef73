package com.jitrace.app.web.console.market;

import com.jitrace.app.goods.mark.GoodsMarkDetails;
import com.jitrace.app.goods.mark.GoodsMarkKind;
import com.jitrace.app.goods.mark.GoodsMarkService;
import com.jitrace.app.goods.mark.MarkTargetInput;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.console.list.DatabasePagedListSource;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists, sets and lifts the marks of goods. Other pages lead here with {@code kind} and {@code code} in the address. */
@Named
@RequestScoped
public class GoodsMarksPage {
    private String mark = "";
    private String namedBy = "";
    private String goods = "";
    private String words = "";

    private final GoodsMarkService goodsMarkService;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;

    @Inject
    GoodsMarksPage(GoodsMarkService goodsMarkService, PageAddress pageAddress, ConsolePageContext consolePageContext) {
        this.goodsMarkService = goodsMarkService;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    @PostConstruct
    void begin() {
        namedBy = pageAddress.choice("kind", MarkTargetInput.Kind.CODES).name();
        goods = pageAddress.text("code");
    }

    public DatabasePagedListSource<GoodsMarkDetails> rows() {
        return goodsMarkService::page;
    }

    public List<String> marks() {
        return Stream.of(GoodsMarkKind.STOLEN, GoodsMarkKind.LOST, GoodsMarkKind.TESTER, GoodsMarkKind.NONE)
                .map(GoodsMarkKind::name)
                .toList();
    }

    public List<String> kinds() {
        return Stream.of(MarkTargetInput.Kind.values())
                .map(MarkTargetInput.Kind::name)
                .toList();
    }

    public @Nullable String save() {
        if (!marks().contains(mark) || !kinds().contains(namedBy)) {
            return consolePageContext.refuseAt("mark", consolePageContext.say("goods-mark.no-mark"));
        }
        return switch (goodsMarkService.mark(
                new MarkTargetInput(MarkTargetInput.Kind.valueOf(namedBy), goods),
                GoodsMarkKind.valueOf(mark),
                words)) {
            case GoodsMarkService.Marked marked ->
                consolePageContext.go(
                        "marks?page=1",
                        marked.id().isPresent() ? "goods-mark.saved" : "goods-mark.lifted",
                        marked.items(),
                        marked.sold());
            case GoodsMarkService.NotMarked not -> {
                not.refusals()
                        .forEach(refusal -> consolePageContext.refuseAt(
                                "goods",
                                (refusal.subject().isEmpty() ? "" : refusal.subject() + ": ")
                                        + refusal.sentence(consolePageContext.text())));
                yield null;
            }
        };
    }

    public @Nullable String lift(String id) {
        return id.matches("[0-9]{1,18}") && goodsMarkService.lift(Long.parseLong(id))
                ? consolePageContext.go("marks", "goods-mark.lifted", 0)
                : consolePageContext.refuse(consolePageContext.say("goods-mark.gone"));
    }

    public String getMark() {
        return mark;
    }

    public void setMark(@Nullable String mark) {
        this.mark = Objects.requireNonNullElse(mark, "");
    }

    public String getNamedBy() {
        return namedBy;
    }

    public void setNamedBy(@Nullable String namedBy) {
        this.namedBy = Objects.requireNonNullElse(namedBy, "");
    }

    public String getGoods() {
        return goods;
    }

    public void setGoods(@Nullable String goods) {
        this.goods = Objects.requireNonNullElse(goods, "");
    }

    public String getWords() {
        return words;
    }

    public void setWords(@Nullable String words) {
        this.words = Objects.requireNonNullElse(words, "");
    }
}
