package com.jitrace.app.web.console.list;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import jakarta.el.ELContext;
import jakarta.el.ELResolver;
import jakarta.el.ExpressionFactory;
import jakarta.el.StandardELContext;
import org.junit.jupiter.api.Test;

class MethodCacheResolverTest {
    private final ELResolver resolver = new MethodCacheResolver();
    private final ELContext context = new StandardELContext(ExpressionFactory.newInstance());
    private final Texts texts = Texts.in(Language.ENGLISH);

    @Test
    void plainAndVariableArgumentsArePassed() {
        assertThat(resolver.invoke(context, texts, "number", null, new Object[] {1_000}))
                .isEqualTo("1,000");
        assertThat(resolver.invoke(context, texts, "say", null, new Object[] {"time.days", 7}))
                .isEqualTo(texts.say("time.days", 7));
        assertThat(context.isPropertyResolved()).isTrue();
    }

    @Test
    void whatNeedsConvertingIsLeftToTheStandardResolver() {
        resolver.invoke(context, texts, "number", null, new Object[] {"1000"});
        resolver.invoke(context, texts, "say", null, new Object[] {"time.days", new Object[] {7}});

        assertThat(context.isPropertyResolved()).isFalse();
    }
}
