// mdBook changes every link to a Markdown file into one to HTML. Files outside the book have no
// HTML, so change those links back.
{
    const book = new URL(path_to_root || ".", location.href).href;
    for (const link of document.querySelectorAll("main a[href^='../']")) {
        if (!link.href.startsWith(book)) {
            link.href = link.href.replace(/\.html(?=#|$)/, ".md");
        }
    }
}
