package com.jitrace.app.web.rest;

import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.TestBrand;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Long lists of random serials for one product; each serial is derived from its index. */
record SerialList(TestBrand brand, String gtin) {
    static String serial(int index) {
        return HexFormat.of().toHexDigits(new SplittableRandom(index).nextLong());
    }

    /** Returns the path of the job. */
    String upload(Path folder, IntStream indexes) throws IOException {
        Iterator<String> lines = indexes.mapToObj(SerialList::serial).iterator();
        try (InputStream file =
                Files.newInputStream(Files.write(folder.resolve("serials.csv"), (Iterable<String>) () -> lines))) {
            return "jobs/"
                    + brand.admin.stream("adoptions/lists?random=true&gtin=" + gtin, "text/csv", () -> file)
                            .expect(202)
                            .object()
                            .getString("job");
        }
    }

    String state(int index) {
        return ApiClient.VISITOR.read("items/" + gtin + "/" + serial(index)).getString("state");
    }
}
