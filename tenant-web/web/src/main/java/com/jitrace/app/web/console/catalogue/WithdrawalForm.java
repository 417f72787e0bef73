package com.jitrace.app.web.console.catalogue;

import com.jitrace.app.goods.catalogue.DescribingProducts;
import com.jitrace.app.web.console.layout.Here;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** Withdraws a product. */
@Named
@RequestScoped
public class WithdrawalForm {
    private final DescribingProducts describing;
    private final Here here;
    private final Shell shell;

    @Inject
    WithdrawalForm(DescribingProducts describing, Here here, Shell shell) {
        this.describing = describing;
        this.here = here;
        this.shell = shell;
    }

    public @Nullable String withdraw() {
        return describing.withdraw(here.text("id"))
                ? shell.go("products", "product.withdrawn")
                : shell.refuse(shell.say("order.unknown-product"));
    }
}
