package com.jitrace.app.web.console.goods;

import com.jitrace.app.goods.movement.command.DespatchAdvice;
import org.jspecify.annotations.Nullable;

/** The order and despatch numbers in the form of a shipment. */
public final class DespatchAdviceForm {
    private String order = "";
    private String despatch = "";

    public DespatchAdvice advice() {
        return DespatchAdvice.of(order, despatch);
    }

    public String getOrder() {
        return order;
    }

    public void setOrder(@Nullable String order) {
        this.order = order == null ? "" : order;
    }

    public String getDespatch() {
        return despatch;
    }

    public void setDespatch(@Nullable String despatch) {
        this.despatch = despatch == null ? "" : despatch;
    }
}
