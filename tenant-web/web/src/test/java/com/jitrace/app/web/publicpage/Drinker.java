package com.jitrace.app.web.publicpage;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.testing.TestCodes;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Reply;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A consumer in WeChat's browser, which keeps cookies and runs no script. */
final class Drinker {

    private static final ApiClient WECHAT = ApiClient.VISITOR
            .with(
                    "User-Agent",
                    "Mozilla/5.0 (Linux; Android 14; wv) Chrome/130.0 Mobile Safari/537.36 MicroMessenger/8.0.56")
            .with("Accept", "text/html");

    private final Map<String, String> cookies = new ConcurrentHashMap<>();

    static String hiddenCode(Batch bottles, int index) {
        return TestCodes.of(bottles.ref()).hidden(new Code(bottles.code(index))).reveal();
    }

    static String capPath(Batch bottles, int index) {
        return "/h/" + bottles.code(index) + hiddenCode(bottles, index);
    }

    ApiClient browser() {
        return cookies.isEmpty()
                ? WECHAT
                : WECHAT.with(
                        "Cookie",
                        cookies.entrySet().stream()
                                .map(one -> one.getKey() + "=" + one.getValue())
                                .collect(Collectors.joining("; ")));
    }

    /** The page to which the address leads. */
    String opens(String path) {
        return page(browser().get(path));
    }

    String scansCap(Batch bottles, int index) {
        return opens(capPath(bottles, index));
    }

    /** Sends the form of a page with these fields. */
    Reply presses(String page, String fields) {
        Matcher action = Pattern.compile("action=\"(/h/[^\"]+)\"").matcher(page);
        assertThat(action.find()).as("a form for the hidden code").isTrue();
        return keepingCookies(browser()
                .send("POST", action.group(1).replace("&amp;", "&"), "application/x-www-form-urlencoded", fields));
    }

    String page(Reply reply) {
        return keepingCookies(reply).status() == 303
                ? opens(reply.header("Location"))
                : reply.expect(200).text();
    }

    private Reply keepingCookies(Reply reply) {
        for (String cookie : reply.http().headers().allValues("Set-Cookie")) {
            cookies.put(
                    cookie.substring(0, cookie.indexOf('=')),
                    cookie.substring(cookie.indexOf('=') + 1, cookie.indexOf(';')));
        }
        return reply;
    }
}
